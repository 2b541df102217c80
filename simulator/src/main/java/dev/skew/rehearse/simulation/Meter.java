package dev.skew.rehearse.simulation;

import dev.skew.kernel.TraceEvent;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Takes one measure over one span of a run. It is told only what happens within its span, and must
 * not reach back into the world.
 */
interface Meter {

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

  /** The number of nodes that hold themselves for the leader has changed. */
  default void onClaimants(long atNanos, int count) {}

  /** Whether {@link #onStepped} wants to be told: there are millions of steps. */
  default boolean followsSteps() {
    return false;
  }

  /** The process of one of the quorum store's nodes took a step. */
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
    OfRecords(Class<?>... subjects) {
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

    OfOperationsAndRecords(Class<?>... subjects) {
      super(subjects);
    }
  }

  /** Estimated heap of its samples, from counts. */
  default long estimatedBytes() {
    return 0;
  }
}
