package dev.skew.map.plan;

import dev.skew.map.trial.Experiment;
import dev.skew.map.trial.Shortcut;
import dev.skew.map.trial.Shortcut.EarlyEnd;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.RoutineEvent;
import dev.skew.rehearse.tune.SystemRhythm;
import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the {@link Shortcut} of each run of a quick coverage map. */
public record Shortcuts(SystemPlanner planner, SystemRhythm rhythm) {

  /** How long a steady state is simulated before it is continued. */
  public enum Watch {
    BRIEF(Duration.ofMinutes(2)),
    /** Where chance can decide whether an alert fires. */
    LONG(Duration.ofMinutes(8));

    private final long millis;

    Watch(Duration length) {
      this.millis = length.toMillis();
    }

    public long millis() {
      return millis;
    }
  }

  /** A steady state must span this many scrapes of each target. */
  private static final int MIN_SCRAPES = 4;

  private static final long MINUTE_MILLIS = 60_000;

  /** Returns empty if history cannot replace the warm-up of the system. */
  static Optional<Shortcuts> of(SystemPlanner planner) {
    Scenario system = planner.system();
    Scenario loaded =
        Experiment.variant(
            system, List.of(), system.duration(), planner.timing().load().workloads());
    SystemRhythm rhythm = SystemRhythm.of(loaded, planner.faults().all());
    return rhythm.startupMillis().isPresent()
        ? Optional.of(new Shortcuts(planner, rhythm))
        : Optional.empty();
  }

  /** A trial that skips its warm-up, and ends early if it can reach a steady state. */
  public TuningTrial untilSteady(TuningTrial trial, Watch watch) {
    long scrapeMillis = trial.scenario().monitoring().longestScrapeInterval().toMillis();
    // The first increment of a tail reaches back by one scrape.
    long waitMillis = Math.max(rhythm.reactionMillis(), scrapeMillis);
    long minMillis = Math.max(watch.millis, MIN_SCRAPES * scrapeMillis);
    return with(
        trial,
        lastChangeMillis(trial)
            .map(
                at ->
                    new EarlyEnd(
                        at + waitMillis, minMillis, periodMillis(trial), rhythm.jobCycleMillis())));
  }

  /** A trial that skips only its warm-up. */
  public TuningTrial toEnd(TuningTrial trial) {
    return with(trial, Optional.empty());
  }

  /**
   * All simulations start at the same time of day. A routine event moves by whole cycles, so that
   * it meets the same scrapes and evaluations as in a run without a shortcut.
   */
  private TuningTrial with(TuningTrial trial, Optional<EarlyEnd> end) {
    long startupMillis = rhythm.startupMillis().orElseThrow();
    long delayMillis = planner.timing().warmUpMillis() - startupMillis;
    long wantedMillis =
        Math.min(startMillis(trial) - startupMillis, Shortcut.MAX_SKIPPED.toMillis());
    long cycleMillis = SystemRhythm.commonCycle(rhythm.scrapeCycleMillis(), MINUTE_MILLIS);
    long skippedMillis = wantedMillis - Math.floorMod(wantedMillis - delayMillis, cycleMillis);
    return trial.with(Optional.of(new Shortcut(Math.max(0, skippedMillis), delayMillis, end)));
  }

  private long startMillis(TuningTrial trial) {
    return trial.event().map(TuningTrial.Event::fromMillis).orElse(planner.timing().warmUpMillis());
  }

  /** When the fault has built up, or the routine event is over. Empty if there is no such time. */
  private Optional<Long> lastChangeMillis(TuningTrial trial) {
    if (trial.fault().isPresent()) {
      ApplicableFault fault = planner.faults().named(trial.label());
      long builtUpMillis = startMillis(trial) + FaultSelection.buildUpMillis(fault.fault());
      return fault.entry().settles() ? Optional.of(builtUpMillis) : Optional.empty();
    }
    if (trial.event().filter(event -> !isBuiltInOperation(event)).isPresent()) {
      return Optional.empty();
    }
    return trial.scenario().timeline().stream()
        .map(Shortcuts::endMillis)
        .max(Long::compare)
        .or(() -> Optional.of(startMillis(trial)));
  }

  /** The events of catalogs and of the team can have effects that come late. */
  private boolean isBuiltInOperation(TuningTrial.Event event) {
    return event.aimed().isEmpty()
        && Stream.of(RoutineEvent.values()).map(RoutineEvent::label).anyMatch(event.label()::equals)
        && planner.system().timeline().stream().noneMatch(each -> each.id().equals(event.label()));
  }

  private static long endMillis(TimelineEntry entry) {
    TimelineEntry.Repeat repeat = entry.repeat();
    Duration lastStart = repeat == null ? entry.window().to() : repeat.until();
    return entry.script().steps().stream()
        .map(
            step ->
                lastStart.plus(step.after()).plus(step.command().duration().orElse(Duration.ZERO)))
        .mapToLong(Duration::toMillis)
        .max()
        .orElseThrow();
  }

  private long periodMillis(TuningTrial trial) {
    return trial
        .fault()
        .flatMap(fault -> planner.faults().named(fault.label()).fault().every())
        .map(every -> SystemRhythm.commonCycle(Durations.parse(every), rhythm.scrapeCycleMillis()))
        .orElse(rhythm.scrapeCycleMillis());
  }
}
