package dev.skew.map.response;

import static dev.skew.map.response.SilenceDiagnosis.number;

import dev.skew.judge.rule.RuleShape;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Observation;
import dev.skew.judge.verdict.Verdict.Detected;
import dev.skew.observe.lint.RuleLint;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Observes which aimed faults an alert detects, and the defects that show in them. */
record FaultResponses(AimedFaults faults, RuleShape shape) {

  List<Observation> observations() {
    Optional<Observation> detection = detection();
    List<Observation> seen = new ArrayList<>();
    inverted().map(Behavior.INVERTED::seen).ifPresent(seen::add);
    accident().ifPresent(seen::add);
    if (detection.isPresent()) {
      blindSpotBeside(detection.get()).ifPresent(seen::add);
      seen.add(detection.get());
    } else {
      resettingFor().map(Behavior.SILENT_AT_ANY_SIZE::seen).ifPresent(seen::add);
      seen.add(new Misses(faults, shape).observation());
    }
    List<String> missed = names(faults.missed());
    return seen.stream().map(each -> each.missing(missed)).toList();
  }

  /** A rate that exists only during a fault counts failures, so a lower limit on it is wrong. */
  private Optional<String> inverted() {
    if (shape.isBand() || shape.isEquality()) {
      return Optional.empty();
    }
    return faults
        .movement()
        .filter(each -> each.appears() && !each.threshold().isUpper() && shape.isPlainRate())
        .map(
            each ->
                "the comparison is inverted: the value exists only during faults, which raise it to %s; the threshold is %s"
                    .formatted(number(each.faulty().best()), each.condition()))
        .or(
            () ->
                faults.families().stream()
                    .filter(faults::isReversed)
                    .filter(this::movesAway)
                    .findFirst()
                    .map(faults::reversal));
  }

  private boolean movesAway(List<FaultRuns> family) {
    Threshold limit = shape.threshold().orElse(null);
    double small = faults.smallestDetected(family).proximity().best();
    double large = family.get(family.size() - 1).proximity().best();
    return limit != null && (limit.isUpper() ? large < small / 2 : large > 2 * small);
  }

  private Optional<Observation> accident() {
    List<FaultRuns> firing = faults.aimed().stream().filter(FaultRuns::usuallyFires).toList();
    return faults
        .movement()
        .flatMap(moved -> new Accidents(faults.facts(), shape, moved, firing).first());
  }

  private Optional<Observation> blindSpotBeside(Observation detection) {
    String detected =
        detection.detected().stream().map(Detected::fault).collect(Collectors.joining(", "));
    return resettingFor()
        .or(this::silenceForSmallestFault)
        .map(reason -> Behavior.BLIND_SPOT.seen(reason + "; it detects " + detected));
  }

  /** Explains a continuous fault during which the tested state flaps, as in a crash loop. */
  private Optional<String> resettingFor() {
    for (FaultRuns fault : faults.missed()) {
      boolean isContinuous = faults.planned(fault).flatMap(PlannedFault::every).isEmpty();
      if (shape.testsState() && faults.keepsResetting(fault) && isContinuous) {
        return Optional.of(
            "'for: %s' keeps resetting during %s: the condition holds for at most %s at a time"
                .formatted(
                    Durations.format(faults.rule().rule().forMillis()),
                    faults.described(fault),
                    Durations.format(fault.longestSilentMillis())));
      }
    }
    return Optional.empty();
  }

  /** Explains a miss of the smallest real incident, unless the rule is meant for larger ones. */
  private Optional<String> silenceForSmallestFault() {
    if (shape.countsObjects() || shape.isBand() || RuleLint.isAboutMany(faults.rule().rule())) {
      return Optional.empty();
    }
    return faults.missed().stream()
        .filter(each -> !each.usuallyFires() && faults.has(each, FaultUse::isSmallest))
        .findFirst()
        .map(each -> "silent for " + faults.described(each));
  }

  private Optional<Observation> detection() {
    List<List<FaultRuns>> detected =
        faults.families().stream()
            .filter(
                family -> family.stream().anyMatch(faults::detects) && !faults.isReversed(family))
            .sorted(
                Comparator.<List<FaultRuns>>comparingInt(family -> -family.size())
                    .thenComparingDouble(family -> faults.smallestDetected(family).seconds()))
            .toList();
    if (detected.isEmpty()) {
      return Optional.empty();
    }
    List<Detected> all =
        detected.stream()
            .flatMap(List::stream)
            .filter(faults::detects)
            .map(each -> new Detected(each.name(), each.seconds()))
            .toList();
    return Optional.of(
        Behavior.FIRES_FOR_FAULT.seen(describe(detected.get(0), all.size())).detecting(all));
  }

  private String describe(List<FaultRuns> family, int detectedCount) {
    FaultRuns first = faults.smallestDetected(family);
    List<FaultRuns> smaller = family.subList(0, family.indexOf(first));
    List<String> missed =
        names(faults.missed().stream().filter(each -> !smaller.contains(each)).toList());
    long outage =
        faults.planned(first).filter(PlannedFault::hurtsUsers).isPresent()
            ? first.outageMillis()
            : 0;
    StringBuilder text = new StringBuilder(first.name());
    text.append(" after ").append(Durations.format(Math.round(first.seconds()) * 1000));
    faults
        .planned(first)
        .ifPresent(each -> text.append(" (").append(each.description()).append(")"));
    if (detectedCount > 1) {
      text.append(", and ").append(detectedCount - 1).append(" more");
    }
    if (outage != 0) {
      text.append("; until it notifies, users lose as much as in an outage of ")
          .append(Durations.format(outage));
    }
    if (!smaller.isEmpty()) {
      text.append("; not the smaller ")
          .append(
              smaller.size() == 1
                  ? faults.described(smaller.get(0))
                  : String.join(", ", names(smaller)));
    }
    if (!missed.isEmpty()) {
      text.append("; does not detect ").append(String.join(", ", missed));
    }
    return text.toString();
  }

  private static List<String> names(List<FaultRuns> faults) {
    return faults.stream().map(FaultRuns::name).toList();
  }
}
