package dev.skew.alerts.ledger;

import dev.skew.judge.statistics.Interval;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Compares a workload's costs with and without a decision. */
public record Ledger(Decision decision, Account without, Account with) {

  /**
   * Scales runs to one day and prices them.
   *
   * @param duration the scenario's duration
   * @param without the counts of at least two baseline runs, in seed order
   * @param with the counts for the same seeds with the decision
   */
  public static Ledger of(
      Decision decision,
      Duration duration,
      List<ConflictCounts> without,
      List<ConflictCounts> with) {
    Duration every = decision.every();
    double runsPerDay = 1 / Account.inDays(every == null ? duration : every);
    return new Ledger(
        decision,
        new Account(decision, without.stream().map(each -> each.times(runsPerDay)).toList()),
        new Account(decision, with.stream().map(each -> each.times(runsPerDay)).toList()));
  }

  /** The daily cost that the decision adds, from paired differences by seed. */
  public Interval interest() {
    return Interval.ofMean(
        IntStream.range(0, with.days().size())
            .mapToDouble(i -> with.cost(with.days().get(i)) - without.cost(without.days().get(i)))
            .toArray());
  }
}
