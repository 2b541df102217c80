package dev.skew.alerts.ledger;

import dev.skew.judge.statistics.Interval;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * One side of the ledger: the same workload over several seeds.
 *
 * @param days each seed's counts scaled to one day, in seed order
 */
public record Account(Decision decision, List<ConflictCounts> days) {

  private static final double NANOS_PER_DAY = 86_400e9;

  public Account {
    days = List.copyOf(days);
  }

  public Interval daily(ToDoubleFunction<ConflictCounts> count) {
    return Interval.ofMean(days.stream().mapToDouble(count).toArray());
  }

  public Interval dailyCost() {
    return daily(this::cost);
  }

  /** The accumulated cost over the decision's {@code after} period. */
  public Interval totalDebt() {
    return dailyCost().times(inDays(decision.after()));
  }

  /** The date on which a daily cost exhausts the budget; empty if that takes over 100 years. */
  public Optional<LocalDate> budgetExhaustedOn(double dailyCost) {
    return decision.prices().budgetExhaustedOn(decision.since(), dailyCost);
  }

  static double inDays(Duration duration) {
    return duration.toNanos() / NANOS_PER_DAY;
  }

  double cost(ConflictCounts day) {
    return decision.prices().cost(day.manualRepairs());
  }
}
