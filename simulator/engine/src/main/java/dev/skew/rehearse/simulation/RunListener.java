package dev.skew.rehearse.simulation;

import dev.skew.kernel.TraceListener;
import dev.skew.observe.alert.RuleGroup;
import java.util.List;
import java.util.Optional;

/** Observes a run, and must not affect it. */
public interface RunListener {

  /** A listener that does nothing. */
  RunListener NONE = new RunListener() {};

  /**
   * Called at every multiple of {@link Checkpoint#INTERVAL_NANOS}, and at the end of the run unless
   * it is such a multiple.
   */
  default void onCheckpoint(Checkpoint checkpoint) {}

  /**
   * Whether the run should end now, as a resolved drill does. Called every whole second, after the
   * onlookers. It does not change the history up to that second.
   */
  default boolean endsRun(long atNanos) {
    return false;
  }

  /**
   * A listener for all trace events; requested once, before the run, so that unused tracing costs
   * nothing.
   */
  default Optional<TraceListener> traceListener() {
    return Optional.empty();
  }

  /**
   * Observers of the cluster's state; requested once, after the cluster is built and before it
   * starts.
   */
  default List<Onlooker> onlookers(Cluster cluster) {
    return List.of();
  }

  /** Whether nobody reads the measures and criteria of the report, which then has none. */
  default boolean discardsMeasures() {
    return false;
  }

  /** Its own pages so far. They count only if the listener provides no alert rules. */
  default List<Alarm> alarms() {
    return List.of();
  }

  /** The rules for the scenario's alert expectations; if empty, the built-in ones apply. */
  default List<RuleGroup> ruleGroups() {
    return List.of();
  }

  /** The rules and routing for expectations; takes precedence over {@link #ruleGroups}. */
  default Optional<AlertingConfig> alerting() {
    return Optional.empty();
  }
}
