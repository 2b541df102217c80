package dev.skew.map.trial;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.PlanTiming;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One run of a tuning: with a fault, with a routine event, or idle.
 *
 * @param scenario the scenario, with the exact timeline and duration of this run
 * @param isHeldOut whether it validates settings instead of selecting them
 * @param shortcut empty to simulate all of it
 * @param variant present if other settings replace some of the scenario
 */
public record TuningTrial(
    Scenario scenario,
    long seed,
    boolean isHeldOut,
    Optional<NamedFault> fault,
    Optional<Event> event,
    Optional<Shortcut> shortcut,
    Optional<Variant> variant) {

  /** A trial that is simulated from its start to its end. */
  public TuningTrial(
      Scenario scenario,
      long seed,
      boolean isHeldOut,
      Optional<NamedFault> fault,
      Optional<Event> event) {
    this(scenario, seed, isHeldOut, fault, event, Optional.empty(), Optional.empty());
  }

  /**
   * An occurrence of a routine event.
   *
   * @param fromMillis when it starts, from the start of the run
   * @param missedScrapes the nodes whose targets miss their first scrape from then on
   * @param aimed present if it is from a catalog
   */
  public record Event(
      String label,
      double perWeek,
      long fromMillis,
      List<String> missedScrapes,
      Optional<AimedEvent> aimed) {

    public Event(String label, double perWeek, long fromMillis, List<String> missedScrapes) {
      this(label, perWeek, fromMillis, missedScrapes, Optional.empty());
    }

    Event startingAt(long millis) {
      return new Event(label, perWeek, millis, missedScrapes, aimed);
    }

    /** Whether it is from a catalog, and shows this about a rule. */
    public boolean blames(CatalogEvent.Blame blame) {
      return aimed.filter(each -> each.source().blame() == blame).isPresent();
    }

    /** Makes the missed scrapes fail. Call it before the run. */
    public void applyTo(Monitoring monitoring) {
      long fromNanos = fromMillis * SimTime.MILLISECOND;
      if (!missedScrapes.isEmpty()) {
        monitoring.failScrapes(
            (target, atNanos, intervalNanos) ->
                atNanos >= fromNanos
                    && atNanos < fromNanos + intervalNanos
                    && missedScrapes.stream()
                        .anyMatch(node -> target.get("instance").startsWith(node + ":")));
      }
    }
  }

  /** The name of the fault or routine event, or {@code quiet}. */
  public String label() {
    return fault.map(NamedFault::label).or(() -> event.map(Event::label)).orElse("quiet");
  }

  public RunRequest request() {
    return RunRequest.of(scenario, seed);
  }

  /** What is simulated: the {@link #request} with the settings of any variant. */
  RunRequest simulatedRequest() {
    return RunRequest.of(variant.map(each -> each.applyTo(scenario)).orElse(scenario), seed);
  }

  /** A new monitoring system for this run, without rules. */
  public Monitoring monitoring() {
    Monitoring monitoring = new Monitoring(request(), List.of());
    event.ifPresent(each -> each.applyTo(monitoring));
    return monitoring;
  }

  /** How long a planned trial continues after its fault; 0 without one. */
  long recoveryMillis() {
    return fault.isPresent() ? PlanTiming.RECOVERY_MILLIS : 0;
  }

  public boolean isIdle() {
    return fault.isEmpty() && event.isEmpty();
  }

  public TuningTrial with(Optional<Shortcut> other) {
    return new TuningTrial(scenario, seed, isHeldOut, fault, event, other, variant);
  }

  public TuningTrial withVariant(Optional<Variant> other) {
    return new TuningTrial(scenario, seed, isHeldOut, fault, event, shortcut, other);
  }

  public TuningTrial withSeed(long other) {
    return new TuningTrial(scenario, other, isHeldOut, fault, event, shortcut, variant);
  }

  public TuningTrial withScenario(Scenario other) {
    return new TuningTrial(other, seed, isHeldOut, fault, event, shortcut, variant);
  }

  public TuningTrial withProfile(MonitoringProfile profile) {
    return withScenario(scenario.withMonitoring(profile));
  }

  public TuningTrial withDuration(Duration duration) {
    return withScenario(
        Experiment.variant(scenario, scenario.timeline(), duration, scenario.workloads()));
  }
}
