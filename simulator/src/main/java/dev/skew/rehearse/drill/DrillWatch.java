package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.measure.VitalSigns;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Watches a run that is a drill, and keeps what its score needs. What responders break is not a
 * fault to be found; it counts as harm, and keeps the drill unresolved.
 */
public final class DrillWatch implements RunListener {

  /** The bronze bound of resolution, and the time to confirm a recovery at that bound. */
  private static final long BOUND_NANOS = 30 * SimTime.MINUTE + HiddenFault.HELD_NANOS;

  /** How long a drill goes on after its resolution and the last action. */
  private static final long CONFIRMATION_NANOS = SimTime.MINUTE;

  private final RunRequest request;
  private final Incidents incidents;
  private final List<Claim> claims = new ArrayList<>();
  private long openUntilNanos;
  private @Nullable VitalSigns signs;
  private @Nullable Recovery recovery;
  private @Nullable Unattended unattended;

  /** Will watch a run of {@code request} that is a drill of its own. */
  public DrillWatch(RunRequest request) {
    this(request, DrillLog.SILENT);
  }

  /** Will watch a drill once more of which it is known what the trainer did. */
  public DrillWatch(RunRequest request, DrillLog log) {
    this.request = request;
    this.incidents = new Incidents(request);
    log.injections().forEach(this::injects);
  }

  /**
   * A trainer gives the command of this number, counted from 0: what it breaks is to be found as
   * well. To be told before it is carried out.
   */
  public void injects(int command) {
    incidents.injects(command);
  }

  /** Lets the drill end sooner once every fault is detected. Claims may be given in advance. */
  public void claimed(Claim claim) {
    claims.add(claim);
  }

  /** Keeps the drill from ending before an instant. */
  public void keepOpenUntil(long nanos) {
    openUntilNanos = Math.max(openUntilNanos, nanos);
  }

  /**
   * Reuses the unattended run of another variant of the same drill, or that variant if it is one.
   */
  public void reuseUnattendedRunOf(DrillWatch other) {
    unattended =
        other
            .recovery()
            .filter(watched -> !watched.harm().hasActed())
            .map(
                watched ->
                    new Unattended(
                        other.incidents.byTrainer(), watched.nextNanos(), other.unattended()))
            .orElse(other.unattended);
  }

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of(this::onTraceEvent);
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    if (request.scenario().model().scoresOutcomes()) {
      recovery = new Recovery(cluster, incidents);
      return List.of(recovery);
    }
    signs = VitalSigns.of(cluster);
    return List.of(signs);
  }

  private void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof FaultEvent fault) {
      incidents.onEvent(atNanos, fault);
      recovery().ifPresent(each -> each.onEvent(atNanos, fault));
    }
  }

  /** Whether the drill is over: resolved and held, or unresolved past the bronze bound. */
  @Override
  public boolean endsRun(long atNanos) {
    Recovery watched = recovery;
    if (watched == null || atNanos < openUntilNanos) {
      return false;
    }
    List<Incident> all = incidents.all();
    boolean isPastBound =
        all.stream()
            .anyMatch(
                each ->
                    atNanos - each.beganNanos() >= BOUND_NANOS
                        && watched.resolvedNanos(each) == Recovery.NEVER);
    // Without a fault of its own, a scenario leaves its duration to the trainer.
    long earliestNanos =
        Math.max(
            incidents.lastPlannedNanos().orElse(0L),
            all.isEmpty() || incidents.lastPlannedNanos().isEmpty()
                ? request.scenario().duration().toNanos()
                : 0);
    return isPastBound
        || (atNanos >= earliestNanos && (all.isEmpty() || isSettled(watched, atNanos)));
  }

  private boolean isSettled(Recovery watched, long atNanos) {
    if (atNanos < watched.harm().lastActionNanos() + CONFIRMATION_NANOS
        || !watched.isWellFor(Recovery.second(CONFIRMATION_NANOS))
        || incidents.all().stream().anyMatch(each -> each.isTimed() && each.isInForce())) {
      return false;
    }
    List<HiddenFault> faults = faults();
    for (HiddenFault fault : faults) {
      boolean isFound =
          claims.stream()
              .anyMatch(claim -> claim.atNanos() < atNanos && fault.isFoundBy(claim, faults));
      if (atNanos - (isFound ? CONFIRMATION_NANOS : HiddenFault.SEEN_NANOS)
          < fault.resolvedNanos()) {
        return false;
      }
    }
    return true;
  }

  /** The faults that have begun, in that order; a repeated one is one. */
  public List<HiddenFault> faults() {
    Recovery watched = recovery;
    VitalSigns vitals = signs;
    if (watched != null) {
      return incidents.all().stream()
          .map(each -> each.resolvedAt(watched.resolvedNanos(each)))
          .toList();
    }
    return vitals == null
        ? List.of()
        : incidents.all().stream().map(each -> each.asSeenIn(vitals)).toList();
  }

  Incidents incidents() {
    return incidents;
  }

  /** Empty in model 1. */
  Optional<Recovery> recovery() {
    return Optional.ofNullable(recovery);
  }

  /** How each fault ends without the responders. May simulate the drill again, once. */
  List<Unattended.Fate> unattended() {
    Recovery watched = recovery().orElseThrow();
    List<Incident> all = incidents.all();
    if (all.isEmpty() || !watched.harm().hasActed()) {
      return Unattended.fates(all, watched);
    }
    long actedNanos = watched.harm().firstActionNanos();
    if (incidents.allLast()
        && all.stream()
            .allMatch(
                each -> watched.resolvedNanos(each) > Math.max(actedNanos, each.beganNanos()))) {
      return all.stream().map(each -> Unattended.Fate.LASTS).toList();
    }
    long untilNanos = 0;
    for (Incident each : all) {
      long resolvedNanos = watched.resolvedNanos(each);
      untilNanos = Math.max(untilNanos, each.repeatedNanos() + Unattended.HEALING_NANOS);
      untilNanos = Math.max(untilNanos, resolvedNanos == Recovery.NEVER ? 0 : resolvedNanos);
    }
    untilNanos += CONFIRMATION_NANOS;
    List<TimedCommand> trainer = incidents.byTrainer();
    if (unattended == null
        || !unattended.trainer().equals(trainer)
        || unattended.untilNanos() < untilNanos) {
      unattended = Unattended.simulate(request, trainer, untilNanos);
    }
    return unattended.faults();
  }

  /** In model 1, whether the cluster had no leader or left its clients waiting. */
  boolean wasHarmed() {
    VitalSigns watched = signs;
    return watched != null
        && (watched.seconds().stream().anyMatch(second -> !second.isLed())
            || watched.answeredShare(0, Long.MAX_VALUE) < VitalSigns.HEALTHY_SHARE);
  }
}
