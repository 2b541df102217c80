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
 * Takes one measure over one span of a run. It is told only what happens within its span, and must
 * not reach back into the world.
 */
public interface Meter {

  /** The span begins. */
  default void begin(long atNanos) {}

  /** Whether {@link #onInvoked} wants to be told: there are thousands of operations a second. */
  default boolean followsInvocations() {
    return false;
  }

  default void onInvoked(Invocation invocation) {}

  /** Whether {@link #onCompleted} wants to be told. */
  default boolean followsCompletions() {
    return false;
  }

  default void onCompleted(Invocation invocation, Completion completion) {}

  /** The kinds of trace events of which {@link #onTrace} wants to be told: none for most meters. */
  default List<Class<? extends TraceEvent>> subjects() {
    return List.of();
  }

  default void onTrace(long atNanos, TraceEvent event) {}

  /** Whether {@link #onStepped} wants to be told: there are millions of steps. */
  default boolean followsSteps() {
    return false;
  }

  /** The process of a node took a step. */
  default void onStepped(NodeId node) {}

  /** A moment at which slow things may be looked at; comes once a virtual second. */
  default void onSample(long atNanos) {}

  /** What has been measured up to now: seconds, a share or a count as the measure's unit says. */
  double value(long atNanos);

  /** By how much the true value may exceed {@link #value} because history was dropped. */
  default double uncertainty() {
    return 0;
  }

  /** What a report says where there is no number, which {@link #value} tells by {@code NaN}. */
  default String excuse() {
    return "no data";
  }

  /** Why a value could not be computed, if that has happened. */
  default Optional<String> error() {
    return Optional.empty();
  }

  /** Counts the trace events of a kind that meet a condition. */
  static Meter events(Class<? extends TraceEvent> subject, Predicate<TraceEvent> choice) {

    return new Meter.OfRecords(subject) {
      private long count;

      @Override
      public void onTrace(long atNanos, TraceEvent event) {
        if (choice.test(event)) {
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

  /** A meter of what clients are told. */
  interface OfCompletions extends Meter {

    @Override
    default boolean followsCompletions() {
      return true;
    }
  }

  /** A meter of what clients ask and are told. */
  interface OfOperations extends OfCompletions {

    @Override
    default boolean followsInvocations() {
      return true;
    }
  }

  /** A meter of what is put on record. */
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

  /** A meter of what operations cause. */
  abstract class OfOperationsAndRecords extends OfRecords implements OfOperations {

    public OfOperationsAndRecords(Class<?>... subjects) {
      super(subjects);
    }
  }

  /** Estimated heap of its samples, from counts. */
  default long estimatedBytes() {
    return 0;
  }
}
