package dev.skew.kernel;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The first event at which two runs that should be identical differ.
 *
 * @param index the event's index, from 0
 * @param first the first run's event, or null if that run had ended
 * @param second the second run's event, or null if that run had ended
 * @param common the preceding events as JSON lines, oldest first
 */
public record Divergence(
    long index, @Nullable Moment first, @Nullable Moment second, List<String> common) {

  /**
   * A timestamped event of a run.
   *
   * @param line the event as a JSON line, including its time
   */
  public record Moment(long atNanos, String kind, String line) {

    static Moment of(long atNanos, TraceEvent event) {
      return new Moment(atNanos, event.kind(), new TraceJson().lineOf(atNanos, event).toString());
    }
  }

  /** A repeatable run. */
  @FunctionalInterface
  public interface History {

    /** Runs once, passing every trace event to the listener. */
    void run(TraceListener listener);
  }

  public Divergence {
    common = List.copyOf(common);
  }

  /**
   * Runs a history twice.
   *
   * @return the first difference, or empty if the runs are equal
   */
  public static Optional<Divergence> between(History history) {
    return between(history, history);
  }

  /**
   * Runs two histories in sequence, buffering the events of the first.
   *
   * @return the first difference, or empty if the runs are equal
   */
  public static Optional<Divergence> between(History first, History second) {
    HistoryComparison comparison = new HistoryComparison();
    first.run(comparison.first());
    second.run(comparison.second());
    return comparison.result();
  }

  /** Returns a human-readable description. */
  public String report() {
    StringBuilder text = new StringBuilder("two runs differ at event ").append(index).append('\n');
    for (String line : common) {
      text.append("  both:   ").append(line).append('\n');
    }
    text.append("  first:  ").append(lineOf(first)).append('\n');
    return text.append("  second: ").append(lineOf(second)).append('\n').toString();
  }

  private static String lineOf(@Nullable Moment moment) {
    return moment == null ? "(end of trace)" : moment.line();
  }
}
