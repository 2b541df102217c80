package dev.skew.map.coverage;

import dev.skew.judge.evidence.Episode;
import dev.skew.map.trial.RaisedAlert;
import dev.skew.map.trial.Strains;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.PlanTiming;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One run of a planned fault, which ends {@link PlanTiming#RECOVERY_MILLIS} before the run does.
 */
public record FaultRun(TrialOutcome outcome) {

  /** An alert that resolves later than this before the end of the fault did not go quiet. */
  private static final long QUIET_MILLIS = 2 * 60_000;

  /** Pages within this time of the first arrive at once. */
  private static final long BURST_MILLIS = 5 * 60_000;

  /** The runs with a fault among some outcomes, by the name of the fault. */
  public static Map<String, List<FaultRun>> byName(List<TrialOutcome> outcomes) {
    return outcomes.stream()
        .filter(each -> each.fault().isPresent())
        .map(FaultRun::new)
        .collect(Collectors.groupingBy(FaultRun::name, TreeMap::new, Collectors.toList()));
  }

  public String name() {
    return outcome.fault().orElseThrow().label();
  }

  /** Returns false if its command was refused, or an invariant violation ended the run. */
  public boolean isValid() {
    return outcome.isComplete() && !outcome.faultWindows().isEmpty();
  }

  /** Whether the system has nothing that the fault could change, such as a secret to revoke. */
  boolean isRefused() {
    return outcome.isComplete()
        && outcome.faultWindows().isEmpty()
        && harm().level() == Harm.Level.NONE;
  }

  long startMillis() {
    return outcome.trial().orElseThrow().scenario().timeline().get(0).window().from().toMillis();
  }

  public long endMillis() {
    return outcome.durationMillis() - PlanTiming.RECOVERY_MILLIS;
  }

  /** The run with the same seed and no fault. */
  public TrialOutcome idleAmong(Map<TrialOutcome.Key, TrialOutcome> idle) {
    return Objects.requireNonNull(idle.get(outcome.key()));
  }

  public long millis() {
    return endMillis() - startMillis();
  }

  /** How much of the fault was simulated. The rest continues a steady state. */
  public long simulatedMillis() {
    return Math.min(endMillis(), outcome.simulatedUntilMillis()) - startMillis();
  }

  /**
   * Whether the share of bad requests is so near the least that counts as harm that chance can
   * decide.
   */
  public boolean isHarmMarginal() {
    return Harm.isMarginal(outcome.requests(), startMillis(), endMillis());
  }

  /** How many requests fail or are slow in a given time of the fault, on average. */
  public double badRequestsPer(long periodMillis) {
    RequestCounts.Count during = outcome.requests().between(startMillis(), endMillis());
    return (double) (during.failed() + during.slow()) * periodMillis / millis();
  }

  public Harm harm() {
    return Harm.of(outcome.requests(), startMillis(), endMillis());
  }

  /** The harm that counts. It leaves out any time by which a slow rule has prolonged the fault. */
  public Harm countedHarm(ApplicableFault fault) {
    long untilMillis = Math.min(endMillis(), startMillis() + fault.observedMillis());
    return Harm.of(outcome.requests(), startMillis(), untilMillis);
  }

  /** Whether a job of a service, or the delivery of a queue, came to a lasting stop. */
  public boolean stopsWork() {
    return outcome.strains().with(Strains.Sign.STOPPED_WORK).findAny().isPresent();
  }

  /**
   * The alerts of a rule set whose conditions became true during the fault, and that fired in it.
   */
  public List<RaisedAlert> alerts(int ruleSet) {
    Episode fault = Episode.fault(startMillis(), endMillis());
    return outcome.results().get(ruleSet).alerts().stream()
        .filter(each -> fault.raised(each.firing()))
        .toList();
  }

  /** The {@link #alerts} that were not firing at the same time in the run without a fault. */
  public List<RaisedAlert> caused(int ruleSet, TrialOutcome idle) {
    List<RaisedAlert> idleAlerts = idle.results().get(ruleSet).alerts();
    return alerts(ruleSet).stream().filter(alert -> !firesAnyway(alert, idleAlerts)).toList();
  }

  private static boolean firesAnyway(RaisedAlert alert, List<RaisedAlert> idleAlerts) {
    return idleAlerts.stream()
        .map(RaisedAlert::firing)
        .anyMatch(
            idle ->
                idle.labels().equals(alert.firing().labels())
                    && idle.isFiringAt(alert.firedMillis()));
  }

  /** Whether it sends a page that the run without a fault does not. */
  public boolean pages(int ruleSet, TrialOutcome idle) {
    return caused(ruleSet, idle).stream().anyMatch(RaisedAlert::isPaging);
  }

  /** Whether an alert fires too late for the run without a fault to show if the fault caused it. */
  public boolean firesAfter(int ruleSet, TrialOutcome idle) {
    long idleMillis = idle.trial().orElseThrow().scenario().duration().toMillis();
    return alerts(ruleSet).stream().anyMatch(each -> each.firedMillis() >= idleMillis);
  }

  /**
   * Whether a rule that never fired was at or near its threshold when the fault ended. All its
   * candidate thresholds count, because the loosest may be exceeded without any fault.
   */
  public boolean isPending(int ruleSet) {
    return outcome.results().get(ruleSet).rules().stream()
        .filter(rule -> rule.alarms().isEmpty())
        .flatMap(rule -> rule.episodes().stream().flatMap(List::stream))
        .anyMatch(each -> each.fromMillis() >= startMillis() && each.untilMillis() >= endMillis());
  }

  /** Whether a rule fired, and still did when the fault ended. */
  public boolean holds(int ruleSet, int rule) {
    return alerts(ruleSet).stream()
        .anyMatch(each -> each.rule() == rule && each.firing().isFiringAt(endMillis()));
  }

  /**
   * How long after the start of the fault some alerts had all resolved. Empty if they kept firing,
   * or if the harm had fallen to less than half by the end of the fault.
   */
  OptionalLong quietAfterMillis(List<RaisedAlert> alerts) {
    long resolvedMillis =
        alerts.stream().mapToLong(each -> each.firing().untilMillis()).max().orElse(endMillis());
    long finalPeriodMillis = endMillis() - QUIET_MILLIS;
    if (resolvedMillis > finalPeriodMillis) {
      return OptionalLong.empty();
    }
    double finalHarm =
        Harm.shareIn(outcome.requests(), startMillis(), finalPeriodMillis, endMillis());
    boolean harmContinues = finalHarm > 0 && finalHarm >= harm().share() / 2;
    return harmContinues ? OptionalLong.of(resolvedMillis - startMillis()) : OptionalLong.empty();
  }

  /** The most separate pages that some alerts send in a short time. */
  static int burst(List<RaisedAlert> alerts) {
    List<RaisedAlert> paging = alerts.stream().filter(RaisedAlert::isPaging).toList();
    return paging.stream()
        .mapToInt(first -> pagesFrom(first.pagedMillis(), paging))
        .max()
        .orElse(0);
  }

  private static int pagesFrom(long fromMillis, List<RaisedAlert> paging) {
    return (int)
        paging.stream()
            .filter(alert -> alert.pagedMillis() >= fromMillis)
            .filter(alert -> alert.pagedMillis() <= fromMillis + BURST_MILLIS)
            .map(RaisedAlert::page)
            .distinct()
            .count();
  }
}
