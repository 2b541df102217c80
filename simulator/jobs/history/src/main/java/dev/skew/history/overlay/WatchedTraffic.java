package dev.skew.history.overlay;

import dev.skew.observe.telemetry.Series;
import dev.skew.observe.time.TimeRange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The requests of one service that a rule reads. */
final class WatchedTraffic {

  private final RequestRule rule;
  private final RecordedService service;
  private final List<Counted> counted;
  private final Map<Long, Double> rates = new HashMap<>(); // never iterated

  private record Counted(List<Series> counters, long offsetMillis) {

    double rate(TimeRange range) {
      return CounterMath.rate(
          counters,
          new TimeRange(range.fromMillis() - offsetMillis, range.toMillis() - offsetMillis));
    }
  }

  /** The fault with the most requests that the history has room for. */
  record Peak(long startMillis, double perSecond) {}

  WatchedTraffic(RequestRule rule, RecordedService service) {
    this.rule = rule;
    this.service = service;
    this.counted =
        rule.reads().stream()
            .map(
                read ->
                    new Counted(
                        rule.requests().countersOf(read).stream()
                            .filter(each -> service.has(each.labels()))
                            .toList(),
                        read.offsetMillis()))
            .filter(each -> !each.counters.isEmpty())
            .distinct()
            .sorted(Comparator.comparingLong(Counted::offsetMillis))
            .toList();
  }

  /** The traffic of each service that a rule reads. */
  static List<WatchedTraffic> of(RequestRule rule) {
    return rule.reads().stream()
        .flatMap(read -> rule.requests().countersOf(read).stream())
        .map(rule.requests()::serviceOf)
        .distinct()
        .map(service -> new WatchedTraffic(rule, service))
        .toList();
  }

  RequestRule rule() {
    return rule;
  }

  RecordedService service() {
    return service;
  }

  /** Requests per second during a fault; 0 if any selector of the rule has none. */
  double rateAt(long startMillis) {
    return rates.computeIfAbsent(
        startMillis,
        start -> {
          List<Double> all =
              counted.stream().map(each -> each.rate(rule.faultFrom(start))).toList();
          return all.contains(0.0) ? 0.0 : all.get(0);
        });
  }

  /** A fault that hits no request cannot be missed. */
  boolean canStartAt(long startMillis) {
    return rule.canStartAt(startMillis) && rateAt(startMillis) > 0;
  }

  /** Reads the whole history. */
  Peak peak() {
    TimeRange range = rule.requests().history().range();
    double[] steps = CounterMath.rates(counted.get(0).counters, range, rule.faultMillis());
    int busiest =
        IntStream.range(0, steps.length)
            .boxed()
            .max(Comparator.comparingDouble(step -> steps[step]))
            .orElseThrow();
    return new Peak(range.fromMillis() + busiest * rule.faultMillis(), steps[busiest]);
  }

  OverlaidFault fault(Effect effect, double size, long startMillis) {
    return new OverlaidFault(service, effect, size, rule.faultFrom(startMillis));
  }
}
