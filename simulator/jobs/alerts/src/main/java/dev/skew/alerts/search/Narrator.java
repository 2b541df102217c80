package dev.skew.alerts.search;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.Labelled;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.writes.WriteDiagram;
import dev.skew.rehearse.writes.WriteRecorder;
import dev.skew.rehearse.writes.WriteStep;
import dev.skew.runs.report.InjectedFault;
import dev.skew.runs.report.RunOverview;
import dev.skew.runs.report.RunStory;
import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.check.LostUpdate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Replays a run to tell the story of its violation, from its summary and its ledgers. */
final class Narrator implements RunListener {

  private static final int MAX_NOTES = 5;
  private static final int MAX_EVIDENCE = 4;

  private final SimulationRunner runner;
  private final RunRequest request;
  private final RunOverview overview;
  private CitedData cited = new CitedData(nanos -> true);

  /** What a violation did to the data. */
  private enum Harm {
    LOST_WRITE(Invariant.ACKNOWLEDGED_WRITES, Measure.ACKNOWLEDGED_WRITES_LOST, Measure.DATA_LOSS),
    LOST_UPDATE(Invariant.NO_LOST_UPDATES, Measure.UPDATES_LOST),
    STALE_READ(
        Invariant.LINEARIZABILITY,
        Invariant.READ_YOUR_WRITES,
        Invariant.MONOTONIC_READS,
        Invariant.CAUSALITY,
        Measure.STALE_READS,
        Measure.STALE_READ_SHARE,
        Measure.STALE_READ_AGE);

    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    private final List<String> labels;

    Harm(Labelled... signs) {
      this.labels = Stream.of(signs).map(Labelled::label).toList();
    }

    /** The harm that an invariant or a measure is about. */
    static Optional<Harm> of(String label) {
      return Stream.of(values()).filter(each -> each.labels.contains(label)).findFirst();
    }
  }

  Narrator(SimulationRunner runner, RunRequest request) {
    this.runner = runner;
    this.request = request;
    this.overview = RunOverview.evaluating(request, List.of());
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    cited.attach(cluster);
    return overview.onlookers(cluster);
  }

  FindingStory ofInvariant(ViolationReport violation) {
    cited = new CitedData(nanos -> nanos == violation.atNanos());
    Report report = runner.run(request, this);
    List<String> lines = violation.detail().lines().map(String::strip).toList();
    String headline = lines.stream().findFirst().orElse(violation.invariant());
    return story(
        report,
        new TimelineEntry(violation.atNanos(), Level.VIOLATION, headline),
        lines.stream().skip(1).limit(MAX_EVIDENCE).toList(),
        Harm.of(violation.invariant()));
  }

  /** The story of the run's only expectation; empty unless its measure counts harm to data. */
  Optional<FindingStory> ofMeasure() {
    Optional<Harm> harm =
        request.scenario().expect().get(0).probe() instanceof Probe.OfMeasure probe
            ? Harm.of(probe.type().label())
            : Optional.empty();
    if (harm.isEmpty()) {
      return Optional.empty();
    }
    Report report = runner.run(request, this);
    ExpectationResult result = report.expectations().get(0);
    String text = "not met: %s (%s)".formatted(result.what(), result.detail());
    TimelineEntry end = new TimelineEntry(report.virtualNanos(), Level.VIOLATION, text);
    return Optional.of(story(report, end, List.of(), harm));
  }

  private FindingStory story(
      Report report, TimelineEntry violation, List<String> evidence, Optional<Harm> harm) {
    List<TimelineEntry> events = new ArrayList<>();
    overview.faults().forEach(each -> events.add(event(each)));
    events.addAll(
        notes(report, events.isEmpty() ? 0 : events.get(0).atNanos(), violation.atNanos()));
    Optional<FindingStory.HarmedUpdate> update =
        harm.filter(Harm.LOST_UPDATE::equals).flatMap(each -> cited.lostUpdate());
    update
        .map(FindingStory.HarmedUpdate::loss)
        .filter(each -> each.overwrite().isPresent())
        .map(this::lockEvents)
        .ifPresent(events::addAll);
    events.add(violation);
    events.sort(Comparator.comparingLong(TimelineEntry::atNanos));
    return new FindingStory(
        List.copyOf(events),
        evidence,
        RunStory.dataLosses(report, overview),
        harm.flatMap(this::harmedWrite)
            .flatMap(each -> WriteRecorder.identify(runner, request, each))
            .flatMap(id -> WriteRecorder.draw(runner, request, id))
            .map(Narrator::describe),
        update);
  }

  /** When the clients of a lost update and of its successor got their locks, and lost them. */
  private List<TimelineEntry> lockEvents(LostUpdate update) {
    return WriteRecorder.identify(runner, request, update)
        .flatMap(id -> WriteRecorder.draw(runner, request, id))
        .stream()
        .flatMap(diagram -> diagram.rows().stream())
        .flatMap(row -> lockEvent(row.step()).stream())
        .toList();
  }

  private static Optional<TimelineEntry> lockEvent(WriteStep step) {
    Optional<String> text =
        switch (step.kind()) {
          case LOCK_GRANTED -> Optional.of(step.node() + " " + step.text());
          case LOCK_ENDED -> Optional.of("the " + step.text() + " on " + step.node());
          default -> Optional.empty();
        };
    return text.map(each -> new TimelineEntry(step.atNanos(), Level.NOTE, each));
  }

  private static TimelineEntry event(InjectedFault fault) {
    StringBuilder text = new StringBuilder(fault.inWords());
    if (!fault.nodes().isEmpty()) {
      text.append(" (").append(fault.nodes()).append(')');
    }
    if (fault.isRepeated()) {
      return new TimelineEntry(fault.startNanos(), Level.FAULT, text + ", repeatedly");
    }
    fault
        .endNanos()
        .ifPresent(
            end ->
                text.append(" for ")
                    .append(
                        ScheduledFault.format((end - fault.startNanos()) / SimTime.MILLISECOND)));
    return new TimelineEntry(fault.startNanos(), Level.FAULT, text.toString());
  }

  /** What the system did last between the first fault and the violation. */
  private static List<TimelineEntry> notes(Report report, long fromNanos, long toNanos) {
    List<TimelineEntry> notes =
        report.timeline().stream()
            .filter(each -> each.level() == Level.NOTE)
            .filter(each -> each.atNanos() >= fromNanos && each.atNanos() <= toNanos)
            .toList();
    return notes.subList(Math.max(0, notes.size() - MAX_NOTES), notes.size());
  }

  private Optional<AcknowledgedWrite> harmedWrite(Harm harm) {
    return switch (harm) {
      case LOST_WRITE -> cited.lostWrite();
      case STALE_READ -> cited.missedWrite();
      case LOST_UPDATE -> Optional.empty();
    };
  }

  private static FindingStory.HarmedWrite describe(WriteDiagram diagram) {
    OptionalLong acknowledgedNanos =
        diagram.rows().stream()
            .filter(each -> each.subject() == WriteDiagram.Subject.WRITE)
            .map(WriteDiagram.Row::step)
            .filter(each -> each.kind() == WriteStep.Kind.REPLY && each.hasArrived())
            .mapToLong(WriteStep::atNanos)
            .max();
    List<WriteDiagram.Server> replicas =
        diagram.servers().stream()
            .filter(each -> each.holding() != WriteDiagram.Holding.DOWN)
            .filter(each -> each.holding() != WriteDiagram.Holding.NO_REPLICA)
            .toList();
    return new FindingStory.HarmedWrite(
        diagram.write(), acknowledgedNanos, diagram.headline(), diagram.explanation(), replicas);
  }
}
