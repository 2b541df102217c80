package dev.skew.alerts.search;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.rehearse.measure.Outage;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.runs.parallel.Workers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Deduplicates findings. A violation caused by known fault kinds counts toward that finding, and
 * the run's other faults are examined separately. Other kinds that shrink to the very same
 * violation count toward it too.
 */
final class Findings {

  private final TrialRunner runner;
  private final Workers workers;
  private final String scenario;
  private final List<Entry> entries = new ArrayList<>();

  Findings(TrialRunner runner, Workers workers, String scenario) {
    this.runner = runner;
    this.workers = workers;
    this.scenario = scenario;
  }

  /** The smallest violating schedule for a set of fault kinds. */
  private static final class Entry {

    private final PropertyViolation violation;
    private final Schedule smallest;
    private final List<TimelineEntry> timeline;
    private final List<SilentAlert> silent;
    private final boolean isMinimal;
    private Optional<FindingStory> story = Optional.empty();
    private Optional<ViolationReport> evidence = Optional.empty();
    private boolean needsEveryFault;
    private int firstRun;
    private int runs = 1;

    Entry(
        SearchProperty property,
        PropertyViolation violation,
        SearchTrial smallest,
        boolean isMinimal,
        int firstRun) {
      this.isMinimal = isMinimal;
      this.violation = violation;
      this.smallest = smallest.schedule();
      this.timeline = timeline(smallest);
      this.silent = property instanceof PagingProperty paging ? paging.silent(smallest) : List.of();
      this.firstRun = firstRun;
    }

    /** Whether the checker cites the same operations at the same time, as in one failover. */
    boolean hasSameEvidenceAs(Entry other) {
      return smallest.seed() == other.smallest.seed()
          && violation.equals(other.violation)
          && evidence
              .flatMap(
                  own ->
                      other
                          .evidence
                          .filter(each -> each.atNanos() == own.atNanos())
                          .filter(each -> each.detail().equals(own.detail())))
              .isPresent();
    }
  }

  /**
   * Records a violation.
   *
   * @param number the run number, from 1
   * @param shouldMinimize called after a new finding is recorded, to decide whether to minimize it
   */
  void add(
      int number,
      SearchProperty property,
      PropertyViolation violation,
      SearchTrial failing,
      BooleanSupplier shouldMinimize) {
    if (countsAsFaultless(property, violation, failing.schedule())) {
      return;
    }
    SearchTrial rest = failing;
    Optional<Entry> cause = causeOf(violation, rest.schedule());
    while (cause.isPresent()) {
      Optional<SearchTrial> other = withoutKinds(cause.get(), property, rest.schedule());
      if (other.isEmpty()) {
        cause.get().runs++;
        return;
      }
      rest = other.get();
      cause = causeOf(violation, rest.schedule());
    }
    entries.add(new Entry(property, violation, rest, /* isMinimal= */ false, number));
    if (!shouldMinimize.getAsBoolean()) {
      return;
    }
    entries.remove(entries.size() - 1);
    SearchTrial smallest = minimizer(property, violation, rest.schedule()).minimize(rest);
    Entry found = new Entry(property, violation, smallest, /* isMinimal= */ true, number);
    if (smallest.schedule().hasBursts()) {
      Narrator narrator = runner.narrator(smallest.schedule(), violation.expectations());
      found.evidence = property.evidence(smallest, violation);
      found.story = found.evidence.map(narrator::ofInvariant).or(narrator::ofMeasure);
      found.needsEveryFault =
          found.story.isPresent() && needsEveryFault(property, violation, smallest.schedule());
    }
    mergeSupersets(found);
    entries.add(found);
  }

  /**
   * Counts a run toward a finding without faults, if its seed needs none either. Such a finding
   * explains no other run.
   */
  private boolean countsAsFaultless(
      SearchProperty property, PropertyViolation violation, Schedule failing) {
    Schedule faultless = failing.withFaults(List.of());
    Optional<Entry> known =
        entries.stream()
            .filter(each -> each.violation.equals(violation) && each.smallest.faults().isEmpty())
            .findFirst()
            .filter(
                each -> minimizer(property, violation, failing).reproduce(faultless).isPresent());
    known.ifPresent(each -> each.runs++);
    return known.isPresent();
  }

  /** Shrinking ends after a few rounds, so it can leave a fault that is not needed. */
  private boolean needsEveryFault(
      SearchProperty property, PropertyViolation violation, Schedule schedule) {
    Minimizer minimizer = minimizer(property, violation, schedule);
    return schedule.faults().stream()
        .allMatch(fault -> minimizer.reproduce(schedule.without(fault::equals)).isEmpty());
  }

  /** The run without the known cause's fault kinds, if it still violates the property. */
  private Optional<SearchTrial> withoutKinds(
      Entry cause, SearchProperty property, Schedule failing) {
    Set<String> kinds = cause.smallest.kinds();
    Schedule others = failing.without(fault -> kinds.contains(fault.kind().name()));
    return others.faults().isEmpty()
        ? Optional.empty()
        : minimizer(property, cause.violation, others).reproduce(others);
  }

  /** Merges findings whose fault kinds are a superset of the new one's. */
  private void mergeSupersets(Entry found) {
    Set<String> kinds = found.smallest.kinds();
    for (Entry each : List.copyOf(entries)) {
      if (each.violation.equals(found.violation) && explains(kinds, each.smallest.kinds())) {
        found.runs += each.runs;
        found.firstRun = Math.min(found.firstRun, each.firstRun);
        entries.remove(each);
      }
    }
  }

  /** A run without repetitions is shrunk anew, to replace a finding that needs them. */
  private Optional<Entry> causeOf(PropertyViolation violation, Schedule schedule) {
    return entries.stream()
        .filter(each -> schedule.repeats() || !each.smallest.repeats())
        .filter(each -> each.violation.equals(violation))
        .filter(each -> explains(each.smallest.kinds(), schedule.kinds()))
        .findFirst();
  }

  /** Whether the kinds of a finding can be the cause of a violation under other kinds. */
  private static boolean explains(Set<String> cause, Set<String> others) {
    return cause.isEmpty() ? others.isEmpty() : others.containsAll(cause);
  }

  private Minimizer minimizer(
      SearchProperty property, PropertyViolation violation, Schedule schedule) {
    return new Minimizer(runner, property, violation, workers, schedule);
  }

  /** All findings, most frequent first. */
  List<Finding> all() {
    Set<String> names = new HashSet<>();
    return entries.stream()
        .map(this::withSameEvidence)
        .distinct()
        .sorted(Comparator.comparingInt(group -> -runsOf(group)))
        .map(group -> finding(group, names))
        .toList();
  }

  /** An entry and those that repeat it, the one with the fewest faults first. */
  private List<Entry> withSameEvidence(Entry entry) {
    return entries.stream()
        .filter(each -> each.equals(entry) || each.hasSameEvidenceAs(entry))
        .sorted(Comparator.comparingInt(each -> each.smallest.faults().size()))
        .toList();
  }

  private static int runsOf(List<Entry> group) {
    return group.stream().mapToInt(each -> each.runs).sum();
  }

  private Finding finding(List<Entry> group, Set<String> names) {
    Entry each = group.get(0);
    Schedule schedule = each.smallest;
    String kinds = schedule.faults().isEmpty() ? "no fault" : String.join("-", schedule.kinds());
    String stem = kinds.replace(' ', '-');
    String name = stem;
    for (int i = 2; !names.add(name); i++) {
      name = stem + "-" + i;
    }
    return new Finding(
        name,
        each.violation,
        List.copyOf(schedule.kinds()),
        schedule.timeline(),
        each.isMinimal,
        runsOf(group),
        group.stream().mapToInt(other -> other.firstRun).min().orElseThrow(),
        schedule.seed(),
        schedule.scenario(scenario + "-" + name, each.violation.expectations()),
        each.timeline,
        each.silent,
        each.story,
        each.needsEveryFault);
  }

  /** The run's timeline, with SLO violations and alerts added. */
  private static List<TimelineEntry> timeline(SearchTrial trial) {
    List<TimelineEntry> timeline = new ArrayList<>(trial.report().timeline());
    for (Outage each : trial.outages()) {
      if (each.nanos() > SimTime.SECOND) {
        String length = Units.wholeSeconds(Math.toIntExact(each.nanos() / SimTime.SECOND));
        timeline.add(new TimelineEntry(each.fromNanos(), Level.VIOLATION, "SLO violation starts"));
        timeline.add(
            new TimelineEntry(each.toNanos(), Level.NOTE, "SLO violation ends after " + length));
      }
    }
    for (AlertEpisode each : trial.alerts().episodes()) {
      if (each.firedAtMillis().isPresent()) {
        long atNanos = trial.alerts().nanosAt(each.firedAtMillis().getAsLong());
        String text = "%s fires (%s)".formatted(each.alertName(), trial.paging().outcome(each));
        timeline.add(new TimelineEntry(atNanos, Level.NOTE, text));
      }
    }
    timeline.sort(Comparator.comparingLong(TimelineEntry::atNanos));
    return timeline;
  }
}
