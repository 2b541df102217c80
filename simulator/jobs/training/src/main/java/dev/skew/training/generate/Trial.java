package dev.skew.training.generate;

import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.measure.HealthSampler;
import dev.skew.rehearse.measure.ResponseLog;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Simulates an incident, to see whether it hurts users until its repair ends it. */
final class Trial implements RunListener {
  /** Users are hurt at this success ratio, which is well below the one that a drill tolerates. */
  private static final double HURT_RATIO = 0.95;

  private static final long WINDOW_NANOS = SimTime.MINUTE;

  /** Long enough for a failover, an autoscaler or an auto-remediation to act. */
  private static final long LASTING_NANOS = 3 * SimTime.MINUTE;

  /** Leaves a trainee time to diagnose it within the gold bound. */
  private static final long REPAIR_NANOS = 5 * SimTime.MINUTE;

  private static final long STEP_NANOS = 10 * SimTime.SECOND;

  /** The time before the first event in which the system must be healthy. */
  private static final long BASELINE_NANOS = 20 * SimTime.SECOND;

  private static final String OPERATOR = "on-call";

  /** The result of a trial. */
  enum Verdict {
    PLAYABLE,
    UNHEALTHY_BEFORE,
    HARMLESS,
    NOT_REPAIRED
  }

  private @Nullable ResponseLog responses;

  private Trial() {}

  /**
   * @param alerting matters only to auto-remediations
   */
  static Verdict run(Scenario drill, long seed, Candidate fault, AlertingConfig alerting) {
    List<PlannedEntry> entries = PlannedEntry.of(drill.timeline(), new Seed(seed));
    Trial trial = new Trial();
    try (DrillSession session =
        new DrillSession(
            RunRequest.of(drill.withHistory(Duration.ZERO), seed),
            drill.remedies().isEmpty() ? AlertingConfig.of(List.of()) : alerting,
            trial)) {
      return trial.judge(session, entries, fault);
    }
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    responses = ResponseLog.fromStart(cluster);
    return List.of();
  }

  /** The fault is the first entry, but a harmless release can start earlier. */
  private Verdict judge(DrillSession session, List<PlannedEntry> entries, Candidate fault) {
    long firstEventNanos = entries.stream().mapToLong(PlannedEntry::startNanos).min().orElseThrow();
    session.advanceTo(firstEventNanos - 1);
    if (successRatio(session, BASELINE_NANOS) < HealthSampler.HEALTHY_RATIO) {
      return Verdict.UNHEALTHY_BEFORE;
    }

    long faultNanos = entries.get(0).startNanos();
    long builtUpNanos = faultNanos + Math.max(WINDOW_NANOS, fault.buildUp().toNanos());
    if (!hurtsUsersAt(session, builtUpNanos)
        || !hurtsUsersAt(session, faultNanos + LASTING_NANOS)) {
      return Verdict.HARMLESS;
    }
    return repair(session, fault);
  }

  /** Advances to a time, and judges the requests of the window before it. */
  private boolean hurtsUsersAt(DrillSession session, long atNanos) {
    session.advanceTo(atNanos);
    return !session.isFinished() && successRatio(session, WINDOW_NANOS) <= HURT_RATIO;
  }

  private static Verdict repair(DrillSession session, Candidate fault) {
    long deadlineNanos = session.nowNanos() + REPAIR_NANOS;
    for (String line : fault.response()) {
      if (session.type(OPERATOR, line).exitCode() != 0) {
        return Verdict.NOT_REPAIRED;
      }
    }
    while (session.nowNanos() < deadlineNanos && !session.isFinished()) {
      session.advanceTo(session.nowNanos() + STEP_NANOS);
      if (session.isResolved()) {
        return Verdict.PLAYABLE;
      }
    }
    return Verdict.NOT_REPAIRED;
  }

  private double successRatio(DrillSession session, long windowNanos) {
    return Objects.requireNonNull(responses)
        .successRatio(session.nowNanos() - windowNanos, session.nowNanos());
  }
}
