package dev.skew.alerts.report;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.GroupResult;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.alerts.tuning.UntestedRules;
import dev.skew.judge.score.Detection;
import dev.skew.kernel.text.Keyword;
import dev.skew.map.plan.UntestedRule;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Score;
import dev.skew.observe.pager.Undelivered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One row of the fault-by-alert matrix.
 *
 * @param group the independent group whose alerts respond; empty if there is only one
 * @param alerts the alerts that detected the fault in any run, in file order
 * @param firstPage the first page of any of them, timed at its delivery
 */
public record FaultResponse(
    String group, NamedFault fault, Level level, List<Cell> alerts, Optional<Cell> firstPage) {

  /** The strongest response in any run. */
  public enum Level implements Keyword {
    PAGES,
    WARNS,
    UNDELIVERED,
    MISSED,
    NOT_TESTED
  }

  /**
   * How one alert responded.
   *
   * @param isInhibited whether it was not delivered only because another alert inhibited it
   */
  public record Cell(String rule, Level level, Detection found, boolean isInhibited) {
    /** The median time to fire, over the runs in which it fired. */
    public double seconds() {
      return found.medianSeconds();
    }
  }

  public Optional<Cell> cell(String rule) {
    return alerts.stream().filter(each -> each.rule.equals(rule)).findFirst();
  }

  /** The alerts that occur in some rows, in order of appearance. */
  public static List<String> alertsOf(List<FaultResponse> rows) {
    return rows.stream().flatMap(row -> row.alerts.stream()).map(Cell::rule).distinct().toList();
  }

  /** One row per group and fault. If no rule could be evaluated, the faults are not tested. */
  public static List<FaultResponse> matrix(Tuning tuning, List<UntestedRule> untested) {
    List<FaultResponse> rows = new ArrayList<>();
    for (GroupResult group : tuning.groups()) {
      Level undetected =
          UntestedRules.evaluated(group.rules(), untested).isEmpty()
              ? Level.NOT_TESTED
              : Level.MISSED;
      for (var all : group.scores().fired().detections().entrySet()) {
        NamedFault fault = all.getKey();
        List<Cell> cells =
            group.rules().stream().flatMap(rule -> cell(rule, fault).stream()).toList();
        Level otherwise = all.getValue().total() == 0 ? Level.NOT_TESTED : undetected;
        rows.add(
            new FaultResponse(
                tuning.groups().size() == 1 ? "" : group.name(),
                fault,
                cells.stream().map(Cell::level).sorted().findFirst().orElse(otherwise),
                cells,
                detection(group.scores().paged(), fault)
                    .map(found -> new Cell("", Level.PAGES, found, /* isInhibited= */ false))));
      }
    }
    return rows;
  }

  /** Returns empty if the fault was never detected. */
  public static Optional<Detection> detection(Score score, NamedFault fault) {
    return Optional.ofNullable(score.detections().get(fault))
        .filter(found -> found.detectedCount() > 0);
  }

  private static Optional<Cell> cell(RuleTuning rule, NamedFault fault) {
    Level level = level(rule, fault);
    boolean isInhibited =
        level == Level.UNDELIVERED
            && rule.delivery().problems().stream()
                .map(Undelivered::cause)
                .distinct()
                .toList()
                .equals(List.of(Undelivered.Cause.INHIBITED));
    return detection(rule.score(), fault)
        .filter(found -> !rule.isHeartbeat())
        .map(found -> new Cell(rule.name(), level, found, isInhibited));
  }

  private static Level level(RuleTuning rule, NamedFault fault) {
    if (detection(rule.delivery().paged(), fault).isPresent()) {
      return Level.PAGES;
    }
    return detection(rule.delivery().notified(), fault).isPresent()
        ? Level.WARNS
        : Level.UNDELIVERED;
  }
}
