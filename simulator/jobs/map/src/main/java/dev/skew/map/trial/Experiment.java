package dev.skew.map.trial;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.fault.EndFault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A scenario whose faults are injected one at a time, so that each alert has a known cause.
 *
 * @param scenario the scenario, in which no command waits; one that does in the story has its
 *     earliest time
 * @param faults the timeline that injects each fault
 * @param rotates whether each seed runs one fault, in rotation, instead of all of them
 * @param story the steps as written if any command waits, for {@link WaitingSteps}; otherwise empty
 */
public record Experiment(
    Scenario scenario, Map<NamedFault, List<TimelineEntry>> faults, boolean rotates, Story story) {

  public Experiment {
    faults = Collections.unmodifiableMap(new TreeMap<>(faults));
  }

  /** One fault per fault class, in rotation. An entry belongs to the class of its first fault. */
  public static Experiment byClass(Scenario scenario) {
    return of(scenario, entry -> classOf(entry).map(NamedFault::of), /* rotates= */ true);
  }

  /** One fault per timeline entry, named by its ID. Every seed runs every fault. */
  public static Experiment byEntry(Scenario scenario) {
    return of(scenario, entry -> classOf(entry).map(kind -> named(entry, kind)), false);
  }

  private static NamedFault named(TimelineEntry entry, FaultClass kind) {
    return entry.id().isEmpty() ? NamedFault.of(kind) : new NamedFault(entry.id(), kind);
  }

  private static Experiment of(
      Scenario scenario, Function<TimelineEntry, Optional<NamedFault>> classify, boolean rotates) {
    Story story = scenario.story();
    if (story.positionsOfWaitingCommands().isEmpty()) {
      return new Experiment(scenario, faultsOf(scenario, classify), rotates, Story.NONE);
    }
    Scenario earliest = scenario.withStory(StepTimes.earliest(story).applyTo(story));
    return new Experiment(earliest, faultsOf(earliest, classify), rotates, story);
  }

  /** This experiment with other times for the commands that wait. */
  Experiment at(StepTimes times) {
    Scenario timed = scenario.withStory(times.applyTo(story));
    return rotates ? byClass(timed) : byEntry(timed);
  }

  /**
   * Operator actions accompany every fault, because they may be what ends it. So do the steps that
   * a story calls responses or weaknesses.
   */
  private static Map<NamedFault, List<TimelineEntry>> faultsOf(
      Scenario scenario, Function<TimelineEntry, Optional<NamedFault>> classify) {
    List<TimelineEntry> entries =
        scenario.timeline().stream().filter(entry -> !entry.benign()).toList();
    List<TimelineEntry> others =
        scenario.story().commandsStatedAs(Set.of(StepRole.WEAKNESS, StepRole.RESPONSE));
    Function<TimelineEntry, Optional<NamedFault>> faultOf =
        entry -> others.contains(entry) ? Optional.empty() : classify.apply(entry);
    Map<NamedFault, List<TimelineEntry>> faults = new TreeMap<>();
    for (NamedFault fault :
        entries.stream().map(faultOf).flatMap(Optional::stream).distinct().toList()) {
      List<TimelineEntry> own =
          entries.stream().filter(each -> faultOf.apply(each).orElse(fault).equals(fault)).toList();
      faults.put(fault, own.stream().filter(each -> !endsOtherFault(each, own)).toList());
    }
    return faults;
  }

  private static boolean endsOtherFault(TimelineEntry entry, List<TimelineEntry> timeline) {
    return entry.script().steps().stream()
        .allMatch(
            step ->
                step.command().fault() instanceof EndFault end
                    && timeline.stream().noneMatch(each -> each.id().equals(end.id())));
  }

  static Optional<FaultClass> classOf(TimelineEntry entry) {
    return entry.script().steps().stream()
        .flatMap(step -> FaultTypes.classify(step.command().fault()).stream())
        .findFirst();
  }

  /** Why it has no faults, and what to do about it. */
  public String whyNoFaults() {
    String start = "no faults to detect; ";
    List<TimelineEntry> timeline = scenario.timeline();
    for (int i = 0; i < timeline.size(); i++) {
      TimelineEntry entry = timeline.get(i);
      for (FaultScript.Step step : entry.script().steps()) {
        FaultCommand command = step.command();
        if (!entry.benign() && command.fault() instanceof UnitAct.Stop) {
          return start
              + ("timeline entry %d (%s) is an operator's action, which is not scored; for a server"
                      + " that refuses connections, use chaos node crash --kind kill on the same nodes")
                  .formatted(i + 1, FaultGrammar.render(command));
        }
      }
    }
    return start + "add a fault to the timeline";
  }

  /** The runs of a seed range: for each seed, its faults and an idle run. Every fault occurs. */
  public List<TuningTrial> trials(long first, long last, boolean isHeldOut) {
    List<TuningTrial> trials = new ArrayList<>();
    List<NamedFault> all = List.copyOf(faults.keySet());
    long seeds = last - first + 1;
    for (long i = 0; i < seeds; i++) {
      long seed = first + i;
      long from = rotates ? i : 0;
      long until = rotates ? Math.max(seeds, all.size()) : all.size();
      for (long turn = from; turn < until; turn += rotates ? seeds : 1) {
        NamedFault fault = all.get(Math.floorMod(first + turn, all.size()));
        trials.add(
            new TuningTrial(runOf(fault), seed, isHeldOut, Optional.of(fault), Optional.empty()));
      }
      trials.add(idle(seed, isHeldOut));
    }
    return trials;
  }

  public TuningTrial idle(long seed, boolean isHeldOut) {
    return new TuningTrial(
        with(List.of(), Duration.ZERO), seed, isHeldOut, Optional.empty(), Optional.empty());
  }

  /**
   * If all entries start together, as in a plan, a run ends as long after its fault as the scenario
   * does after its longest one.
   */
  Scenario runOf(NamedFault fault) {
    List<TimelineEntry> timeline = faults.getOrDefault(fault, List.of());
    List<TimelineEntry> all = faults.values().stream().flatMap(List::stream).toList();
    boolean isPlan = !rotates && all.stream().map(TimelineEntry::window).distinct().count() == 1;
    Duration end = latestEnd(timeline);
    return with(timeline, isPlan && !end.isZero() ? latestEnd(all).minus(end) : Duration.ZERO);
  }

  /** Returns zero if none of the entries has an end. */
  private Duration latestEnd(List<TimelineEntry> entries) {
    Duration end =
        entries.stream()
            .flatMap(Experiment::ends)
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return Collections.min(List.of(end, scenario.duration()));
  }

  private static Stream<Duration> ends(TimelineEntry entry) {
    if (entry.repeat() != null) {
      return Stream.of(entry.repeat().until());
    }
    return entry.script().steps().stream()
        .flatMap(step -> Stream.ofNullable(step.command().lasting()).map(step.after()::plus))
        .map(entry.window().to()::plus);
  }

  private Scenario with(List<TimelineEntry> timeline, Duration saved) {
    return variant(scenario, timeline, scenario.duration().minus(saved), scenario.workloads());
  }

  static TimelineEntry shifted(TimelineEntry entry, Duration by, boolean isBenign) {
    TimelineEntry.Repeat repeat = entry.repeat();
    return new TimelineEntry(
        entry.id(),
        new TimelineEntry.Window(entry.window().from().plus(by), entry.window().to().plus(by)),
        repeat == null ? null : new TimelineEntry.Repeat(repeat.every(), repeat.until().plus(by)),
        entry.script(),
        entry.comment(),
        isBenign,
        entry.perWeek());
  }

  /** A variant without auto-remediation, drill or measured expectations. */
  public static Scenario variant(
      Scenario scenario,
      List<TimelineEntry> timeline,
      Duration duration,
      List<Workload> workloads) {
    return variant(scenario, scenario.machinery(), timeline, duration, workloads);
  }

  /**
   * A variant without auto-remediation, drill or measured expectations, and with other settings of
   * its systems.
   */
  public static Scenario variant(
      Scenario scenario,
      Scenario.Machinery machinery,
      List<TimelineEntry> timeline,
      Duration duration,
      List<Workload> workloads) {
    return new Scenario(
            scenario.name(),
            scenario.description(),
            scenario.teaches(),
            scenario.start(),
            duration,
            scenario.topology(),
            machinery,
            workloads,
            timeline,
            List.of(),
            scenario.expect(),
            Optional.empty(),
            scenario.model(),
            scenario.monitoring(),
            scenario.baseline(),
            scenario.history(),
            scenario.assumptions())
        .withoutMeasuredExpectations();
  }
}
