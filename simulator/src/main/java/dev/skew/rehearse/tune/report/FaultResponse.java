package dev.skew.rehearse.tune.report;

import dev.skew.kernel.text.Keyword;
import dev.skew.observe.pager.Undelivered;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.advice.Tuning.RuleTuning;
import dev.skew.rehearse.tune.advice.UntestedRule;
import dev.skew.rehearse.tune.advice.UntestedRule.Cause;
import dev.skew.rehearse.tune.trial.NamedFault;
import dev.skew.rehearse.tune.trial.Score;
import dev.skew.rehearse.tune.trial.Score.Detection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One row of the fault-by-alert matrix.
 *
 * @param alerts those that detected the fault in any run, in file order
 */
public record FaultResponse(NamedFault fault, Level level, List<Cell> alerts) {

  /** The strongest response in any run. */
  public enum Level implements Keyword {
    PAGES,
    WARNS,
    UNDELIVERED,
    MISSED,
    NOT_TESTED
  }

  /** How one alert responded. */
  public record Cell(String rule, Level level, Detection found) {

    /** The median time to fire, over the runs in which it fired. */
    public double seconds() {
      return found.delaySeconds().get((found.detectedCount() - 1) / 2);
    }
  }

  public Optional<Cell> cell(String rule) {
    return alerts.stream().filter(each -> each.rule.equals(rule)).findFirst();
  }

  /** Whether an alert was not delivered only because another alert inhibited it. */
  public static boolean isInhibited(Cell cell, Tuning tuning) {
    return cell.level == Level.UNDELIVERED
        && tuning.rules().stream()
            .filter(rule -> rule.name().equals(cell.rule))
            .flatMap(rule -> rule.delivery().problems().stream())
            .map(Undelivered::cause)
            .distinct()
            .toList()
            .equals(List.of(Undelivered.Cause.INHIBITED));
  }

  /** The first page of any rule, timed at its delivery. */
  public Optional<Cell> firstPage(Tuning tuning) {
    return detection(tuning.paged(), fault).map(found -> new Cell("", Level.PAGES, found));
  }

  /** The alerts that occur in some rows, in order of appearance. */
  public static List<String> alertsOf(List<FaultResponse> rows) {
    return rows.stream().flatMap(row -> row.alerts.stream()).map(Cell::rule).distinct().toList();
  }

  /** One row per fault. If no rule could be evaluated, the faults are not tested. */
  public static List<FaultResponse> matrix(Tuning tuning, List<UntestedRule> untested) {
    Level undetected = evaluated(tuning, untested).isEmpty() ? Level.NOT_TESTED : Level.MISSED;
    List<FaultResponse> rows = new ArrayList<>();
    for (var all : tuning.overall().detections().entrySet()) {
      NamedFault fault = all.getKey();
      List<Cell> cells = new ArrayList<>();
      for (RuleTuning rule : tuning.rules()) {
        detection(rule.score(), fault)
            .filter(found -> !rule.isHeartbeat())
            .ifPresent(found -> cells.add(new Cell(rule.name(), level(rule, fault), found)));
      }
      Level otherwise = all.getValue().total() == 0 ? Level.NOT_TESTED : undetected;
      Level level = cells.stream().map(Cell::level).sorted().findFirst().orElse(otherwise);
      rows.add(new FaultResponse(fault, level, cells));
    }
    return rows;
  }

  /** The rules that were evaluated on data, without heartbeats. */
  public static List<RuleTuning> evaluated(Tuning tuning, List<UntestedRule> untested) {
    Set<String> excluded =
        untested.stream()
            .filter(each -> each.cause() == Cause.NO_SERIES || each.cause() == Cause.TOO_LONG)
            .map(UntestedRule::rule)
            .collect(Collectors.toSet());
    return tuning.rules().stream()
        .filter(rule -> !rule.isHeartbeat() && !excluded.contains(rule.name()))
        .toList();
  }

  /** Empty if the fault was never detected. */
  public static Optional<Detection> detection(Score score, NamedFault fault) {
    return Optional.ofNullable(score.detections().get(fault))
        .filter(found -> found.detectedCount() > 0);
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
