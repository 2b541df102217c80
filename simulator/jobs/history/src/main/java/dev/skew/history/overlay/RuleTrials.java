package dev.skew.history.overlay;

import dev.skew.history.backtest.History;
import dev.skew.observe.alert.AlertTransition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** One rule under one effect on one service, at many start times. */
final class RuleTrials {

  private final RequestRule rule;
  private final WatchedTraffic traffic;
  private final Effect effect;
  private final boolean mayBeBand;

  /** The alerts in the largest fault, by its start. */
  private final Map<Long, List<AlertTransition>> largest = new TreeMap<>();

  private RuleTrials(
      RequestRule rule,
      WatchedTraffic traffic,
      Effect effect,
      boolean mayBeBand,
      List<Long> starts) {
    this.rule = rule;
    this.mayBeBand = mayBeBand;
    this.traffic = traffic;
    this.effect = effect;
    for (long start : starts) {
      rule.alertsIn(fault(effect.largest(), start)).ifPresent(alerts -> largest.put(start, alerts));
    }
  }

  static RuleTrials run(Suitability watcher, List<Long> starts) {
    WatchedTraffic traffic = watcher.traffic();
    return new RuleTrials(
        traffic.rule(),
        traffic,
        watcher.effect(),
        watcher.mayBeBand(),
        starts.stream().filter(traffic::canStartAt).toList());
  }

  /** Tries a variant at the same times, except those at which it fires without a fault. */
  RuleTrials repeatWith(RequestRule variant) {
    return new RuleTrials(
        variant,
        traffic,
        effect,
        mayBeBand,
        starts().stream()
            .filter(
                start -> variant.canStartAt(start) && variant.isQuietIn(variant.faultFrom(start)))
            .toList());
  }

  RequestRule rule() {
    return rule;
  }

  WatchedTraffic traffic() {
    return traffic;
  }

  Effect effect() {
    return effect;
  }

  List<Long> starts() {
    return List.copyOf(largest.keySet());
  }

  boolean wasTriedAt(long startMillis) {
    return largest.containsKey(startMillis);
  }

  boolean firesAt(long startMillis) {
    return !alertsAt(startMillis, effect.largest()).isEmpty();
  }

  List<Long> missed() {
    return starts().stream().filter(start -> !firesAt(start)).toList();
  }

  double firedShare() {
    return (double) (largest.size() - missed().size()) / largest.size();
  }

  boolean mayBeBand() {
    return mayBeBand;
  }

  /** Whether a smaller fault fires the rule at a time when the largest does not. */
  boolean missesByDesign() {
    return missed().stream()
        .anyMatch(
            start -> effect.sizes().stream().anyMatch(size -> !alertsAt(start, size).isEmpty()));
  }

  /** Except for a band, a smaller fault is tried only where the largest one fires the rule. */
  List<AlertTransition> alertsAt(long startMillis, double size) {
    List<AlertTransition> alerts = largest.getOrDefault(startMillis, List.of());
    boolean mayFire = mayBeBand ? wasTriedAt(startMillis) : !alerts.isEmpty();
    return !mayFire || size == effect.largest()
        ? alerts
        : rule.alertsIn(fault(size, startMillis)).orElse(List.of());
  }

  /** The index of the largest size that fires the original at a time when it does not fire this. */
  OptionalInt largestSizeLostFrom(RuleTrials original) {
    List<Double> sizes = effect.sizes();
    return IntStream.iterate(sizes.size() - 1, index -> index >= 0, index -> index - 1)
        .filter(
            index ->
                starts().stream()
                    .anyMatch(
                        start ->
                            alertsAt(start, sizes.get(index)).isEmpty()
                                && !original.alertsAt(start, sizes.get(index)).isEmpty()))
        .findFirst();
  }

  double medianSeconds() {
    double[] delays =
        starts().stream()
            .filter(this::firesAt)
            .mapToDouble(
                start -> (alertsAt(start, effect.largest()).get(0).atMillis() - start) / 1e3)
            .sorted()
            .toArray();
    return delays.length == 0 ? Double.NaN : delays[delays.length / 2];
  }

  /** The smallest fault that fires the rule, at the median traffic of the times when any does. */
  Optional<FaultExample> example() {
    List<Long> fired =
        starts().stream()
            .filter(this::firesAt)
            .sorted(Comparator.comparingDouble(traffic::rateAt))
            .toList();
    if (fired.isEmpty()) {
      return Optional.empty();
    }
    long start = fired.get(fired.size() / 2);
    return effect.sizes().stream()
        .filter(size -> firesClearly(size, start))
        .findFirst()
        .map(size -> exampleOf(fault(size, start)));
  }

  /** At a size that equals the threshold, a rounding error could decide an exported test. */
  private boolean firesClearly(double size, long startMillis) {
    return size == effect.largest()
        || (rule.firesIn(fault(size, startMillis)) && rule.firesIn(fault(0.9 * size, startMillis)));
  }

  private FaultExample exampleOf(OverlaidFault fault) {
    History recorded = rule.requests().history();
    History overlaid = recorded.with(new FaultedSource(rule.requests(), fault), recorded.range());
    String description =
        "%s in %s, laid over the traffic of %s"
            .formatted(
                effect.describe(fault.size()),
                fault.service().name(),
                Instant.ofEpochMilli(fault.range().fromMillis()));
    return new FaultExample(overlaid, fault.range(), description);
  }

  OverlaidFault fault(double size, long startMillis) {
    return new OverlaidFault(traffic.service(), effect, size, rule.faultFrom(startMillis));
  }
}
