package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.rehearse.simulation.Onlooker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers evaluation errors, of which the rule engine keeps only the latest. */
public final class RuleErrors implements Onlooker {

  private final Monitoring monitoring;
  private final long intervalNanos;
  private final Map<Rule, Failure> failures = new HashMap<>(); // never iterated
  private long nextNanos;

  private record Failure(long firstNanos, long lastNanos, String message) {}

  /** Must be registered after the observers of the monitoring system. */
  public RuleErrors(Monitoring monitoring) {
    this.monitoring = monitoring;
    this.intervalNanos =
        SimTime.MILLISECOND
            * monitoring.ruleGroups().stream()
                .mapToLong(RuleGroup::intervalMillis)
                .reduce(Duration.ofHours(1).toMillis(), Math::min);
    this.nextNanos = intervalNanos;
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    nextNanos = atNanos + intervalNanos;
    poll();
  }

  void poll() {
    for (RuleStatus status : monitoring.rules()) {
      if (!status.error().isEmpty()) {
        long atNanos = monitoring.dates().nanosAt(status.evaluatedAtMillis().orElseThrow());
        failures.merge(
            status.rule(),
            new Failure(atNanos, atNanos, status.error()),
            (first, last) -> new Failure(first.firstNanos(), atNanos, first.message()));
      }
    }
  }

  /** The first error of a rule whose errors overlap a time window. */
  Optional<String> of(Rule rule, long fromNanos, long toNanos) {
    return Optional.ofNullable(failures.get(rule))
        .filter(failure -> failure.firstNanos() <= toNanos && failure.lastNanos() >= fromNanos)
        .map(failure -> "rule " + rule.name() + " failed to evaluate: " + failure.message());
  }
}
