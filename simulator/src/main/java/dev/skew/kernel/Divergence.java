package dev.skew.kernel;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The first event in which two runs of what should be one history differ.
 *
 * @param index of the event, from 0
 * @param first what the first run has there, or null when it had ended
 * @param second what the second run has there, or null when it had ended
 * @param common the events before it, oldest first, as lines of JSON
 */
public record Divergence(
    long index, @Nullable Moment first, @Nullable Moment second, List<String> common) {

  /**
   * An event of a run.
   *
   * @param line the event as a line of JSON, its instant included
   */
  public record Moment(long atNanos, String kind, String line) {

    static Moment of(long atNanos, TraceEvent event) {
      return new Moment(atNanos, event.kind(), new TraceJson().lineOf(atNanos, event).toString());
    }
  }

  /** Something that can be run again from its beginning. */
  @FunctionalInterface
  public interface History {

    /** Runs it once; the listener is told every trace event. */
    void run(TraceListener listener);
  }

  public Divergence {
    common = List.copyOf(common);
  }

  /**
   * Runs a history twice.
   *
   * @return where the second run leaves the first, or empty when the two are equal
   */
  public static Optional<Divergence> between(History history) {
    return between(history, history);
  }

  /**
   * Runs two histories, one after the other. The events of the first are kept until the second has
   * come to them.
   *
   * @return where the second leaves the first, or empty when the two are equal
   */
  public static Optional<Divergence> between(History first, History second) {
    HistoryComparison comparison = new HistoryComparison();
    first.run(comparison.first());
    second.run(comparison.second());
    return comparison.result();
  }

  /** The whole as text for people. */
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
