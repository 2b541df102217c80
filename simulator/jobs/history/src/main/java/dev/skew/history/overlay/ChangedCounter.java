package dev.skew.history.overlay;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * A counter that loses some of its growth in a fault, and gains some of that of others. From the
 * start of the fault it continues across resets, which leaves its rate as it was.
 */
final class ChangedCounter implements Series {

  private final Labels labels;
  private final TimeRange fault;
  private final List<Term> terms = new ArrayList<>();

  /**
   * @param change the function from the growth of the source since the fault began, to what is
   *     added
   * @param isOwn whether the source is the recorded form of this counter
   */
  private record Term(Series source, DoubleUnaryOperator change, boolean isOwn) {}

  ChangedCounter(Labels labels, TimeRange fault) {
    this.labels = labels;
    this.fault = fault;
  }

  /** Without a recorded series, the counter appears at its first gain, as in a client library. */
  void continueFrom(Series recorded, DoubleUnaryOperator loss) {
    terms.add(new Term(recorded, growth -> -loss.applyAsDouble(growth), /* isOwn= */ true));
  }

  void gainFrom(Series other, DoubleUnaryOperator gain) {
    terms.add(new Term(other, gain, /* isOwn= */ false));
  }

  @Override
  public Labels labels() {
    return labels;
  }

  @Override
  public void read(long fromMillis, long toMillis, Samples into) {
    long firstMillis = Math.min(fromMillis, fault.fromMillis() - CounterMath.LOOKBACK_MILLIS);
    Samples sum =
        terms.stream()
            .map(term -> valuesOf(term, firstMillis, toMillis))
            .reduce(CounterMath::sum)
            .orElseThrow();
    for (int i = sum.countUpTo(fromMillis - 1); i < sum.size(); i++) {
      into.add(sum.millisAt(i), sum.valueAt(i));
    }
  }

  private Samples valuesOf(Term term, long fromMillis, long toMillis) {
    Samples recorded = Samples.of(term.source, fromMillis, toMillis);
    Samples values = new Samples(recorded.size());
    double previous = Double.NaN;
    double lostInResets = 0;
    double growth = 0;
    for (int i = 0; i < recorded.size(); i++) {
      long at = recorded.millisAt(i);
      double value = recorded.valueAt(i);
      if (at > fault.fromMillis()) {
        lostInResets += value < previous ? previous : 0;
        growth += at <= fault.toMillis() ? CounterMath.growth(previous, value) : 0;
      }
      double change = term.change.applyAsDouble(growth);
      if (term.isOwn || change > 0) {
        double changed = term.isOwn ? value + lostInResets + change : change;
        append(values, at, Double.isNaN(value) ? value : changed);
      }
      if (!Double.isNaN(value) && at >= fault.fromMillis() - CounterMath.LOOKBACK_MILLIS) {
        previous = value;
      }
    }
    return values;
  }

  /** A rounding error must not look like a reset. */
  private void append(Samples values, long atMillis, double value) {
    double last = values.isEmpty() ? Double.NaN : values.valueAt(values.size() - 1);
    values.add(atMillis, atMillis > fault.fromMillis() && value < last ? last : value);
  }
}
