package dev.skew.map.trial;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.Episodes;
import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Notification;
import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.world.sampling.UnresolvedLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * The result of one run, with times in milliseconds from its start.
 *
 * @param trial empty for history
 * @param durationMillis its duration
 * @param isComplete false if an invariant violation ended it early
 * @param faultWindows when the fault was present; empty if the run ended before it
 * @param results one per rule set, in order
 * @param defect why a routine run is not evidence of normal operation
 * @param unresolved the limits near which only a sample of the requests was simulated
 * @param simulatedUntilMillis its duration, or the time from which a steady state was computed
 * @param strains what its fault did to the services
 * @param reruns the same fault under the alternatives to assumed settings
 */
public record TrialOutcome(
    Optional<TuningTrial> trial,
    long durationMillis,
    boolean isComplete,
    List<FaultWindow> faultWindows,
    List<RuleSetResult> results,
    Optional<String> defect,
    RequestCounts requests,
    List<UnresolvedLimit> unresolved,
    long simulatedUntilMillis,
    Strains strains,
    List<Rerun> reruns) {

  /**
   * The runs of a fault with other settings.
   *
   * @param changes the changed settings that had an effect
   * @param outcomes the outcomes, one for each seed that ran
   */
  public record Rerun(List<Alternative> changes, List<TrialOutcome> outcomes) {
    public String clauses() {
      return Alternative.allHold(changes);
    }
  }

  /** An outcome without the requests of users. */
  public TrialOutcome(
      Optional<TuningTrial> trial,
      long durationMillis,
      boolean isComplete,
      List<FaultWindow> faultWindows,
      List<RuleSetResult> results,
      Optional<String> defect) {
    this(
        trial,
        durationMillis,
        isComplete,
        faultWindows,
        results,
        defect,
        new RequestCounts(1),
        List.of(),
        durationMillis,
        Strains.NONE,
        List.of());
  }

  public TrialOutcome with(List<Rerun> others) {
    return with(results, List.copyOf(others));
  }

  private TrialOutcome with(List<RuleSetResult> otherResults, List<Rerun> otherReruns) {
    return new TrialOutcome(
        trial,
        durationMillis,
        isComplete,
        faultWindows,
        otherResults,
        defect,
        requests,
        unresolved,
        simulatedUntilMillis,
        strains,
        otherReruns);
  }

  /** A copy without the firings, if its routine event only shows whether rules evaluate. */
  public TrialOutcome counted() {
    if (event().filter(each -> each.blames(CatalogEvent.Blame.ERRORS)).isEmpty()) {
      return this;
    }
    List<RuleSetResult> failures =
        results.stream()
            .map(
                each ->
                    new RuleSetResult(
                        each.rules.stream().map(Observation::onlyFailure).toList(), List.of()))
            .toList();
    return with(failures, reruns);
  }

  /** Whether its end is computed from a steady state. */
  public boolean isContinued() {
    return simulatedUntilMillis < durationMillis;
  }

  /** Pairs a fault run with the idle run that is identical up to the fault. */
  public record Key(String scenario, long seed) {}

  public Key key() {
    return new Key(scenario(), trial.map(TuningTrial::seed).orElse(0L));
  }

  public static Map<Key, TrialOutcome> idleRuns(List<TrialOutcome> outcomes) {
    Map<Key, TrialOutcome> idle = new HashMap<>();
    outcomes.stream().filter(TrialOutcome::isIdle).forEach(each -> idle.put(each.key(), each));
    return idle;
  }

  public String scenario() {
    return trial.map(each -> each.scenario().name()).orElse("");
  }

  public Optional<NamedFault> fault() {
    return trial.flatMap(TuningTrial::fault);
  }

  public Optional<TuningTrial.Event> event() {
    return trial.flatMap(TuningTrial::event);
  }

  public boolean isIdle() {
    return trial.isPresent() && trial.get().isIdle();
  }

  /** Its faults and its routine event. */
  public Episodes episodes() {
    return episodesOf(faultWindows, event(), 0);
  }

  /** The episodes of a run that starts at the given time. */
  static Episodes episodesOf(
      List<FaultWindow> faults, Optional<TuningTrial.Event> event, long startMillis) {
    Stream<Episode> harmful = faults.stream().map(each -> each.later(startMillis).episode());
    Stream<Episode> harmless =
        event.stream().map(each -> Episode.routine(each.label(), startMillis + each.fromMillis()));
    return Episodes.of(Stream.concat(harmful, harmless).toList());
  }

  /** The {@link Noise#event} responsible for a condition that starts at this time. */
  public String sourceAt(long atMillis) {
    return episodes()
        .harmlessAt(atMillis)
        .map(Episode::title)
        .orElse(trial.isEmpty() ? Noise.HISTORY : Noise.IDLE);
  }

  /**
   * The period of a fault and its aftereffects.
   *
   * @param clearedMillis when its cause was removed or, if nothing removes it, the same as {@code
   *     recoveredMillis}
   * @param recoveredMillis when the cluster recovered; {@link Long#MAX_VALUE} if it did not
   */
  public record FaultWindow(long startMillis, long clearedMillis, long recoveredMillis) {

    public FaultWindow(long startMillis, long recoveredMillis) {
      this(startMillis, recoveredMillis, recoveredMillis);
    }

    FaultWindow later(long millis) {
      LongUnaryOperator shift = time -> time == Long.MAX_VALUE ? time : time + millis;
      return new FaultWindow(
          startMillis + millis,
          shift.applyAsLong(clearedMillis),
          shift.applyAsLong(recoveredMillis));
    }

    public Episode episode() {
      return Episode.fault(startMillis, recoveredMillis);
    }

    boolean isDetectedBy(Firing alarm) {
      return episode().isDetectedBy(alarm, alarm.fromMillis());
    }

    /** The last time in a run at which the fault is detectable. */
    public long detectableUntil(long endMillis) {
      return Math.min(endMillis, episode().window().toMillis());
    }

    private boolean overlaps(UnresolvedLimit limit) {
      return limit.lastNanos() / SimTime.MILLISECOND >= startMillis
          && limit.firstNanos() / SimTime.MILLISECOND < clearedMillis;
    }
  }

  /**
   * The evaluation of a rule set on one run.
   *
   * @param rules one per alerting rule
   * @param pages the notifications, in time order
   */
  public record RuleSetResult(
      List<Observation> rules, List<SentNotification> pages, List<RaisedAlert> alerts) {
    /** A result that is not used for a coverage map. */
    public RuleSetResult(List<Observation> rules, List<SentNotification> pages) {
      this(rules, pages, List.of());
    }
  }

  /**
   * One alert in one notification.
   *
   * @param serial identifies the notification; see {@link Notification#serial}
   * @param rule the index of the alert's rule
   * @param firstRule the first rule that raised an alert with the same labels at the same time
   * @param activeMillis when its condition became true
   */
  public record SentNotification(
      int serial,
      String receiver,
      long atMillis,
      int rule,
      int firstRule,
      long activeMillis,
      long firedMillis,
      boolean isPaging,
      boolean isRepeat) {}

  /** The unresolved limits that can have changed the effect of the fault. */
  public List<UnresolvedLimit> unresolvedInFault() {
    return unresolved.stream()
        .filter(limit -> faultWindows.stream().anyMatch(window -> window.overlaps(limit)))
        .toList();
  }

  /** The longest time from the start of a fault to the recovery or the end of the run. */
  public long longestFaultMillis() {
    return faultWindows.stream()
        .mapToLong(each -> Math.min(each.recoveredMillis, durationMillis) - each.startMillis)
        .max()
        .orElse(0);
  }

  /** Whether an alarm that starts at this time is attributed to the fault. */
  public boolean isDetectableAt(long atMillis) {
    return faultWindows.stream().anyMatch(each -> each.episode().covers(atMillis));
  }
}
