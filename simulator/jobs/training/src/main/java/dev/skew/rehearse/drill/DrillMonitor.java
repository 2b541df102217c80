package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.measure.HealthSampler;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.simulation.AlertingConfig;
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
 * Observes a drill's run and collects the data for its score. Faults caused by responders need not
 * be detected, but count as harm and keep the drill unresolved.
 */
public final class DrillMonitor implements RunListener {

  /** The bronze threshold for resolution, plus the time to confirm a recovery at that threshold. */
  private static final long DEADLINE_NANOS = 30 * SimTime.MINUTE + HiddenFault.STABLE_NANOS;

  /** How long a drill continues after its resolution and the last action. */
  private static final long CONFIRMATION_NANOS = SimTime.MINUTE;

  private final RunRequest request;
  private final DrillIncidents incidents;
  private final List<Claim> claims = new ArrayList<>();
  private Callouts callouts = new Callouts();
  private long openUntilNanos;
  private @Nullable HealthSampler signs;
  private @Nullable RecoveryTracker recovery;
  private @Nullable UnattendedRun unattended;

  /** Creates a monitor for a new drill. */
  public DrillMonitor(RunRequest request) {
    this(request, DrillLog.EMPTY);
  }

  /** Creates a monitor for a replay, with the trainer's injections taken from the log. */
  public DrillMonitor(RunRequest request, DrillLog log) {
    this.request = request;
    this.incidents = new DrillIncidents(request);
    log.injections().forEach(this::markInjection);
  }

  /**
   * Marks the command with this index as the trainer's, so its faults must also be detected. Must
   * be called before the command runs.
   */
  public void markInjection(int command) {
    incidents.markInjection(command);
  }

  /** Takes the pages, which start the clock of a course drill, from the monitoring of its run. */
  public void follow(Monitoring monitoring, AlertingConfig alerting) {
    callouts = new Callouts(monitoring, alerting, this::nowNanos);
  }

  /**
   * Keeps the faults out of a site's audit log. A fault can be a command that an operator could
   * have entered, which the log would spell out.
   */
  public void hideFaultsFrom(SiteRecorder site) {
    if (request.scenario().model().hidesCauses()) {
      site.auditOnly(event -> !incidents.isHidden(event.entry()));
    }
  }

  /** Lets the drill end sooner once every fault is detected. Claims may be given in advance. */
  public void onClaim(Claim claim) {
    claims.add(claim);
  }

  /** Keeps the drill from ending before the given time. */
  public void keepOpenUntil(long nanos) {
    openUntilNanos = Math.max(openUntilNanos, nanos);
  }

  /** Takes the pages from another variant of the same drill. */
  public void reusePagesOf(DrillMonitor other) {
    callouts = other.callouts;
  }

  /**
   * Reuses the unattended run of another variant of the same drill, or that variant if it is one.
   */
  public void reuseUnattendedRunOf(DrillMonitor other) {
    unattended =
        other
            .recovery()
            .filter(tracker -> !tracker.harm().hasActed())
            .map(
                tracker ->
                    new UnattendedRun(
                        other.incidents.trainerCommands(), tracker.nextNanos(), other.unattended()))
            .orElse(other.unattended);
  }

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of(this::onTraceEvent);
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    if (request.scenario().model().scoresOutcomes()) {
      recovery = new RecoveryTracker(cluster, incidents);
      return List.of(recovery);
    }
    signs = HealthSampler.of(cluster);
    return List.of(signs);
  }

  private void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof FaultEvent fault) {
      incidents.onEvent(atNanos, fault);
      recovery().ifPresent(each -> each.onEvent(atNanos, fault));
    }
  }

  /** Whether the drill has ended: resolved and stable, or unresolved past the bronze threshold. */
  @Override
  public boolean endsRun(long atNanos) {
    RecoveryTracker tracker = recovery;
    if (tracker == null || atNanos < openUntilNanos) {
      return false;
    }
    List<DrillIncident> all = incidents.all();
    boolean isPastDeadline =
        all.stream()
            .anyMatch(
                each ->
                    atNanos - each.startNanos() >= DEADLINE_NANOS
                        && tracker.resolvedNanos(each) == RecoveryTracker.NEVER
                        && clock(each).scoredSeconds(atNanos) >= Scorer.seconds(DEADLINE_NANOS));
    // A scenario without faults runs for its full duration, so that the trainer can inject some.
    long earliestNanos =
        Math.max(
            incidents.lastPlannedNanos().orElse(0L),
            all.isEmpty() || incidents.lastPlannedNanos().isEmpty()
                ? request.scenario().duration().toNanos()
                : 0);
    return isPastDeadline
        || (atNanos >= earliestNanos && (all.isEmpty() || isSettled(tracker, atNanos)));
  }

  private boolean isSettled(RecoveryTracker tracker, long atNanos) {
    if (atNanos < tracker.harm().lastActionNanos() + CONFIRMATION_NANOS
        || !tracker.isHealthyFor(RecoveryTracker.second(CONFIRMATION_NANOS))
        || incidents.all().stream().anyMatch(each -> each.isTimed() && each.isActive())) {
      return false;
    }
    List<HiddenFault> faults = faults();
    for (HiddenFault fault : faults) {
      boolean isDetected =
          claims.stream()
              .anyMatch(claim -> claim.atNanos() < atNanos && fault.isDiagnosedBy(claim, faults));
      if (atNanos - (isDetected ? CONFIRMATION_NANOS : fault.lookbackNanos())
          < fault.resolvedNanos()) {
        return false;
      }
    }
    return true;
  }

  /** The faults that have started, in start order; a repeating fault is listed once. */
  public List<HiddenFault> faults() {
    RecoveryTracker tracker = recovery;
    HealthSampler vitals = signs;
    if (tracker != null) {
      return incidents.all().stream()
          .map(each -> each.resolvedAt(tracker.resolvedNanos(each)))
          .toList();
    }
    return vitals == null
        ? List.of()
        : incidents.all().stream().map(each -> each.toFault(vitals)).toList();
  }

  /** The page or the call from support that has started the clock of a course drill, if any. */
  public Optional<Callout> callout() {
    if (!incidents.scoresJudgment() || incidents.all().isEmpty()) {
      return Optional.empty();
    }
    DrillIncident first = incidents.all().get(0);
    Callout callout = callouts.of(first);
    boolean isDue = callout.atNanos() <= nowNanos();
    return isDue
            && (callout.isPage()
                || recovery().orElseThrow().resolvedNanos(first) > callout.atNanos())
        ? Optional.of(callout)
        : Optional.empty();
  }

  Optional<DrillOutcome.Paging> paging() {
    if (!incidents.scoresJudgment() || incidents.all().isEmpty()) {
      return Optional.empty();
    }
    long startNanos = incidents.all().get(0).startNanos();
    return Optional.of(
        callout()
            .map(
                each ->
                    new DrillOutcome.Paging(
                        each.isPage() ? each.alertName() : "",
                        Scorer.seconds(each.atNanos() - startNanos)))
            .orElse(new DrillOutcome.Paging("", Double.POSITIVE_INFINITY)));
  }

  ResponseClock clock(DrillIncident incident) {
    return incidents.scoresJudgment()
        ? callouts.clock(incident, incidents.all(), recovery().orElseThrow())
        : ResponseClock.fromFault(incident.startNanos());
  }

  private long nowNanos() {
    return recovery().orElseThrow().nextNanos() - SimTime.SECOND;
  }

  DrillIncidents incidents() {
    return incidents;
  }

  /** Empty in model 1. */
  Optional<RecoveryTracker> recovery() {
    return Optional.ofNullable(recovery);
  }

  /** How each fault ends without the responders. May simulate the drill again, once. */
  List<UnattendedRun.FaultOutcome> unattended() {
    RecoveryTracker tracker = recovery().orElseThrow();
    List<DrillIncident> all = incidents.all();
    if (all.isEmpty() || !tracker.harm().hasActed()) {
      return UnattendedRun.outcomes(all, tracker);
    }
    long firstActionNanos = tracker.harm().firstActionNanos();
    if (incidents.allPersistent()
        && all.stream()
            .allMatch(
                each ->
                    tracker.resolvedNanos(each) > Math.max(firstActionNanos, each.startNanos()))) {
      return all.stream().map(each -> UnattendedRun.FaultOutcome.PERSISTENT).toList();
    }
    long untilNanos = 0;
    for (DrillIncident each : all) {
      long resolvedNanos = tracker.resolvedNanos(each);
      untilNanos = Math.max(untilNanos, each.lastStartNanos() + UnattendedRun.HEALING_NANOS);
      untilNanos = Math.max(untilNanos, resolvedNanos == RecoveryTracker.NEVER ? 0 : resolvedNanos);
    }
    untilNanos += CONFIRMATION_NANOS;
    List<TimedCommand> trainerCommands = incidents.trainerCommands();
    if (unattended == null
        || !unattended.trainerCommands().equals(trainerCommands)
        || unattended.untilNanos() < untilNanos) {
      unattended = UnattendedRun.simulate(request, trainerCommands, untilNanos);
    }
    return unattended.faults();
  }

  /** In model 1, whether the cluster lost its leader or failed too many requests. */
  boolean hadOutage() {
    HealthSampler tracker = signs;
    return tracker != null
        && (tracker.samples().stream().anyMatch(second -> !second.hasLeader())
            || tracker.successRatio(0, Long.MAX_VALUE) < HealthSampler.HEALTHY_RATIO);
  }
}
