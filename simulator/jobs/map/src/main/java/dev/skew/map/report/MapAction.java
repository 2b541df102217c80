package dev.skew.map.report;

import dev.skew.kernel.text.Keyword;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.OpenSetting;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.runs.document.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One change, and the failures that it closes or decides. Each gap belongs to exactly one action. A
 * conditional failure belongs to each question that decides it.
 *
 * @param failures the failures that ran, the most harmful first
 */
public record MapAction(MapFix fix, List<Failure> failures) {
  /** An answer may show that there is no gap, so the harm at stake counts only in part. */
  private static final double WEIGHT_OF_DOUBT = 0.5;

  /** The kinds of action, in the order of preference among those that remove the same harm. */
  public enum Kind implements Keyword {
    /** No request or job reaches some components. */
    CONNECT,
    ROUTE_ALERT,
    ADD_RULE,
    ADD_HEARTBEAT,
    WRITE_RULE,
    /** Rules are suggested only after the last run. */
    FINISH,
    /** A target, a delivery or the meaning of a metric is only assumed. */
    CONFIRM,
    ANSWER
  }

  /** The actions of a map: unreached components, and then the one that removes the most harm. */
  public static List<MapAction> of(CoverageMap map) {
    Map<MapFix, List<Failure>> byFix = new LinkedHashMap<>();
    for (Failure gap : map.gaps()) {
      byFix.computeIfAbsent(MapFix.closing(gap, map), key -> new ArrayList<>()).add(gap);
    }
    for (Failure failure : map.failures()) {
      failure.premises().stream()
          .flatMap(List::stream)
          .distinct()
          .map(MapFix.Confirm::new)
          .forEach(each -> byFix.computeIfAbsent(each, key -> new ArrayList<>()).add(failure));
    }
    OpenSetting.of(map).forEach(each -> byFix.put(new MapFix.Answer(each), each.failures()));
    MapFix.Connect.of(map).ifPresent(each -> byFix.put(each, List.of()));
    return byFix.entrySet().stream()
        .map(each -> new MapAction(each.getKey(), List.copyOf(each.getValue())))
        .sorted(
            Comparator.comparing((MapAction each) -> each.kind() != Kind.CONNECT)
                .thenComparingLong(each -> -Math.round(100 * each.harm()))
                .thenComparing(MapAction::kind))
        .toList();
  }

  public Kind kind() {
    return fix.kind();
  }

  /** The sum of the shares of the requests that its failures harm. */
  private double harm() {
    double sum =
        failures.stream()
            .filter(Failure::mayBeGap)
            .mapToDouble(each -> each.harmAtStake().share() * (1 + each.alike().size()))
            .sum();
    return (kind() == Kind.ANSWER || kind() == Kind.CONFIRM) ? WEIGHT_OF_DOUBT * sum : sum;
  }

  /** The names of its faults, with those of equivalent components. */
  public List<String> faults() {
    Stream<ApplicableFault> tested =
        failures.stream()
            .flatMap(each -> Stream.concat(Stream.of(each.fault()), each.alike().stream()));
    return Stream.concat(tested, fix.untested().stream().map(FaultResult::fault))
        .map(ApplicableFault::name)
        .toList();
  }

  /** What to do, and what that achieves. */
  public String text() {
    return fix.instruction(faults().size());
  }

  /** What to copy or to know, with a warning if the change is enough only as Skew assumes. */
  public List<Text> how(CoverageMap map) {
    List<Text> lines = new ArrayList<>(fix.how());
    List<String> others =
        failures.stream()
            .filter(Failure::isGap)
            .flatMap(Failure::cases)
            .filter(Failure::isUnpaged)
            .map(each -> MapFix.closing(each, map))
            .filter(each -> !each.equals(fix))
            .map(MapFix::need)
            .distinct()
            .toList();
    if (!others.isEmpty()) {
      lines.add(
          Text.of("If assumed settings differ, you also need " + String.join(", ", others) + "."));
    }
    return lines;
  }
}
