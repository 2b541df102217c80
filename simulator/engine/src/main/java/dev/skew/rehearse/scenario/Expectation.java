package dev.skew.rehearse.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A condition that a run must meet.
 *
 * @param span the part of the run that it covers
 * @param seeds the runs of a sweep that must meet it
 * @param workload the workload to which it is limited, or null for all
 * @param comment an explanation for the report; may be empty
 */
public record Expectation(
    Probe probe, Span span, Seeds seeds, @Nullable String workload, String comment) {

  /** The subject of an expectation. */
  public sealed interface Probe {

    /** A numeric probe that is compared with a threshold. */
    sealed interface Compared extends Probe {
      Condition condition();
    }

    /**
     * A ground-truth measure.
     *
     * @param reads limits {@link Measure#ALERTS_PAGED} to alerts on these metrics; empty for all
     */
    record OfMeasure(MeasureType type, Condition condition, List<String> reads)
        implements Compared {

      public OfMeasure {
        reads = List.copyOf(reads);
      }

      public OfMeasure(MeasureType type, Condition condition) {
        this(type, condition, List.of());
      }

      public OfMeasure(Measure measure, Condition condition) {
        this((MeasureType) measure, condition);
      }

      /** The measure, if it is a built-in one; see {@link #type}. */
      public Measure measure() {
        return (Measure) type;
      }
    }

    /**
     * The number of matching trace events.
     *
     * @param kind the event kind, such as {@code leader-elected}
     * @param where the required field values, by name
     */
    record OfEvent(String kind, Map<String, String> where, Condition condition)
        implements Compared {

      public OfEvent {
        where = OrderedMaps.copy(where);
      }
    }

    /**
     * The number of times an alert started firing; overlapping firings count once.
     *
     * @param alert the name of a rule
     */
    record OfAlert(String alert, Condition condition) implements Compared {}

    /**
     * A query over scraped metrics.
     *
     * @param expression the query in PromQL; every series that it returns must satisfy the
     *     condition
     */
    record OfMetric(String expression, Condition condition) implements Compared {}

    /** An invariant that checkers evaluate. */
    record OfInvariant(Invariant invariant, Verdict verdict) implements Probe {}
  }

  /** A comparison with a threshold, in the unit of the probe (seconds for durations). */
  public record Condition(Comparator comparator, double value) {

    public boolean holds(double measured) {
      return switch (comparator) {
        case EQUAL -> measured == value;
        case NOT_EQUAL -> measured != value;
        case LESS -> measured < value;
        case AT_MOST -> measured <= value;
        case MORE -> measured > value;
        case AT_LEAST -> measured >= value;
      };
    }

    /** Whether every higher count would give the same result as this one. */
    public boolean isSettledBy(double count) {
      return count >= value && holds(count) == holds(count + 1);
    }
  }

  /** A comparison operator. */
  public enum Comparator implements Labelled {
    EQUAL("equal"),
    NOT_EQUAL("not-equal"),
    LESS("less-than"),
    AT_MOST("at-most"),
    MORE("more-than"),
    AT_LEAST("at-least");

    private final String label;

    Comparator(String label) {
      this.label = label;
    }

    @Override
    public String label() {
      return label;
    }
  }

  /**
   * The evaluation window.
   *
   * @param start measured from the start of the run
   * @param end null for the end of the run
   */
  public record Span(Duration start, @Nullable Duration end, Edge edge) {

    public static final Span WHOLE = new Span(Duration.ZERO, null, Edge.END);
  }

  /** When within the window the condition must hold. */
  public enum Edge implements Labelled.ByName {
    /** Checks the value that has accumulated at the end of the window. */
    END,
    /** The condition must hold at some time in the window. */
    ANY,
    /** The condition must hold throughout the window. */
    ALWAYS
  }

  /** The runs of a sweep that must meet an expectation. */
  public enum Seeds implements Labelled {
    /** Every run; one that misses it fails. */
    EVERY("every-seed"),
    /** At least one run of a sweep, to show that a failure is possible. */
    SOME("some-seed");

    private final String label;

    Seeds(String label) {
      this.label = label;
    }

    @Override
    public String label() {
      return label;
    }
  }

  /** The expected result for an invariant. */
  public enum Verdict implements Labelled.ByName {
    HOLDS,
    /** It is violated; a violation then does not stop the run. */
    VIOLATED,
    /** Either result is accepted; a violation then does not stop the run. */
    OPEN
  }

  /** Whether it asks that an alert or an event occurs. */
  public boolean isOfOccurrence() {
    return (probe instanceof Probe.OfAlert || probe instanceof Probe.OfEvent)
        && !((Probe.Compared) probe).condition().holds(0);
  }

  /** A copy whose window is later by some time. */
  public Expectation shifted(Duration by) {
    Duration end = span.end();
    Span moved = new Span(span.start().plus(by), end == null ? null : end.plus(by), span.edge());
    return new Expectation(probe, moved, seeds, workload, comment);
  }

  /** The invariants that some expectations are about, in their order. */
  public static List<Invariant> invariantsOf(List<Expectation> expectations) {
    return expectations.stream()
        .map(Expectation::probe)
        .filter(Probe.OfInvariant.class::isInstance)
        .map(probe -> ((Probe.OfInvariant) probe).invariant())
        .toList();
  }
}
