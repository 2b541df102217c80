package dev.skew.rehearse.meter;

import dev.skew.kernel.TraceEvent;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Computes one measure over one span of a run. It receives only the events within its span, and
 * must not affect the simulation.
 */
public interface Meter {

  /** Called at the start of the span. */
  default void begin(long atNanos) {}

  /** Called at the end of a span that ends before the run does. */
  default void endBeforeRun(long atNanos) {}

  /**
   * Whether {@link #onInvoked} must be called; opt-in, as there are thousands of operations a
   * second.
   */
  default boolean followsInvocations() {
    return false;
  }

  default void onInvoked(Invocation invocation) {}

  /** Whether {@link #onCompleted} must be called. */
  default boolean followsCompletions() {
    return false;
  }

  default void onCompleted(Invocation invocation, Completion completion) {}

  /** Whether it also receives the operations that servers send to data stores. */
  default boolean followsServers() {
    return false;
  }

  /** The kinds of trace events that {@link #onTrace} receives; none by default. */
  default List<Class<? extends TraceEvent>> subjects() {
    return List.of();
  }

  default void onTrace(long atNanos, TraceEvent event) {}

  /** Whether {@link #onStepped} must be called; opt-in, as there are millions of steps. */
  default boolean followsSteps() {
    return false;
  }

  /** Called after each step of a node's process. */
  default void onStepped(NodeId node) {}

  /** Called once per virtual second, for polling state that is expensive to read. */
  default void onSample(long atNanos) {}

  /** The value so far, in the measure's unit: seconds, a fraction or a count. */
  double value(long atNanos);

  /** By how much the true value may exceed {@link #value} because history was dropped. */
  default double uncertainty() {
    return 0;
  }

  /** Why the value has an {@link #uncertainty}, or how to get rid of it. */
  default String uncertaintyReason() {
    return "raise the limits under retention for an exact value";
  }

  /** Whether its value is the length of a period, such as an outage, that has not ended. */
  default boolean isStillGrowing() {
    return false;
  }

  /** Whether it has had nothing to measure, although reports show a number as its value. */
  default boolean isEmpty() {
    return false;
  }

  /** The text that a report shows if {@link #value} is {@code NaN}, or the meter is empty. */
  default String excuse() {
    return "no data";
  }

  /**
   * What to change if {@link #value} is {@code NaN}. With a remedy, an expectation on such a value
   * is undecided; without one, it fails.
   */
  default Optional<String> remedyForNoValue() {
    return Optional.empty();
  }

  /** Why a value could not be computed, if that has happened. */
  default Optional<String> error() {
    return Optional.empty();
  }

  /** Counts the trace events of a kind that meet a condition. */
  static Meter events(Class<? extends TraceEvent> subject, Predicate<TraceEvent> filter) {

    return new Meter.OfRecords(subject) {
      private long count;

      @Override
      public void onTrace(long atNanos, TraceEvent event) {
        if (filter.test(event)) {
          count++;
        }
      }

      @Override
      public double value(long atNanos) {
        return count;
      }
    };
  }

  /** Counts the trace events of a kind. */
  static Meter events(Class<? extends TraceEvent> subject) {
    return events(subject, event -> true);
  }

  /** A meter of operation completions. */
  interface OfCompletions extends Meter {

    @Override
    default boolean followsCompletions() {
      return true;
    }
  }

  /** A meter of operation invocations and completions. */
  interface OfOperations extends OfCompletions {

    @Override
    default boolean followsInvocations() {
      return true;
    }
  }

  /** A meter of trace events. */
  abstract class OfRecords implements Meter {

    private final List<Class<? extends TraceEvent>> subjects;

    /**
     * @param subjects kinds of {@link TraceEvent}
     */
    public OfRecords(Class<?>... subjects) {
      this.subjects =
          Arrays.stream(subjects)
              .<Class<? extends TraceEvent>>map(subject -> subject.asSubclass(TraceEvent.class))
              .toList();
    }

    @Override
    public final List<Class<? extends TraceEvent>> subjects() {
      return subjects;
    }
  }

  /** A meter of both operations and trace events. */
  abstract class OfOperationsAndRecords extends OfRecords implements OfOperations {

    public OfOperationsAndRecords(Class<?>... subjects) {
      super(subjects);
    }
  }

  /** Estimated heap usage of its samples, computed from counts. */
  default long estimatedBytes() {
    return 0;
  }
}
