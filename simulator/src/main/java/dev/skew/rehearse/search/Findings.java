package dev.skew.rehearse.search;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.measure.Outage;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * What was found so far. A run that breaks a promise by faults that are known to do so is counted
 * with them; what else it has is looked at by itself.
 */
final class Findings {

  private final TrialRunner runner;
  private final Crew crew;
  private final String scenario;
  private final List<Known> known = new ArrayList<>();

  Findings(TrialRunner runner, Crew crew, String scenario) {
    this.runner = runner;
    this.crew = crew;
    this.scenario = scenario;
  }

  /** The smallest schedule of its kinds of faults that breaks a promise. */
  private static final class Known {

    private final Breach breach;
    private final Schedule smallest;
    private final List<TimelineEntry> timeline;
    private final List<SilentAlert> silent;
    private final boolean isSmallest;
    private int firstRun;
    private int runs = 1;

    Known(Promise promise, Breach breach, Trial smallest, boolean isSmallest, int firstRun) {
      this.isSmallest = isSmallest;
      this.breach = breach;
      this.smallest = smallest.schedule();
      this.timeline = timeline(smallest);
      this.silent = promise instanceof PagingPromise paging ? paging.silent(smallest) : List.of();
      this.firstRun = firstRun;
    }
  }

  /**
   * Takes in what a run has broken.
   *
   * @param number of the run, from 1
   * @param isWanted says, when a find is known as it is, whether it is to be made small
   */
  void add(int number, Promise promise, Breach breach, Trial failing, BooleanSupplier isWanted) {
    Trial rest = failing;
    Optional<Known> cause = causeOf(breach, rest.schedule());
    while (cause.isPresent()) {
      Optional<Trial> other = withoutKinds(cause.get(), promise, rest.schedule());
      if (other.isEmpty()) {
        cause.get().runs++;
        return;
      }
      rest = other.get();
      cause = causeOf(breach, rest.schedule());
    }
    known.add(new Known(promise, breach, rest, false, number));
    if (!isWanted.getAsBoolean()) {
      return;
    }
    known.remove(known.size() - 1);
    Trial smallest = minimizer(promise, breach, rest.schedule()).minimize();
    Known found = new Known(promise, breach, smallest, true, number);
    absorb(found);
    known.add(found);
  }

  /** Whether a promise is broken by more than what is known to do so. */
  private Optional<Trial> withoutKinds(Known cause, Promise promise, Schedule failing) {
    Set<String> kinds = cause.smallest.kinds();
    Schedule others = failing.without(fault -> kinds.contains(fault.kind().name()));
    return others.faults().isEmpty()
        ? Optional.empty()
        : minimizer(promise, cause.breach, others).fails(others);
  }

  /** What was found with more kinds of faults than it takes is the same. */
  private void absorb(Known found) {
    Set<String> kinds = found.smallest.kinds();
    for (Known each : List.copyOf(known)) {
      if (each.breach.equals(found.breach) && each.smallest.kinds().containsAll(kinds)) {
        found.runs += each.runs;
        found.firstRun = Math.min(found.firstRun, each.firstRun);
        known.remove(each);
      }
    }
  }

  private Optional<Known> causeOf(Breach breach, Schedule schedule) {
    return known.stream()
        .filter(each -> each.breach.equals(breach))
        .filter(each -> schedule.kinds().containsAll(each.smallest.kinds()))
        .findFirst();
  }

  private Minimizer minimizer(Promise promise, Breach breach, Schedule schedule) {
    return new Minimizer(runner, promise, breach, crew, schedule);
  }

  /** All of them, the most frequent first. */
  List<Finding> all() {
    List<Finding> all = new ArrayList<>();
    Set<String> names = new HashSet<>();
    known.stream()
        .sorted(Comparator.comparingInt(each -> -each.runs))
        .forEach(each -> all.add(finding(each, names)));
    return all;
  }

  private Finding finding(Known each, Set<String> names) {
    Schedule schedule = each.smallest;
    String stem = String.join("-", schedule.kinds()).replace(' ', '-');
    String name = stem;
    for (int i = 2; !names.add(name); i++) {
      name = stem + "-" + i;
    }
    return new Finding(
        name,
        each.breach,
        List.copyOf(schedule.kinds()),
        schedule.timeline(),
        each.isSmallest,
        each.runs,
        each.firstRun,
        schedule.seed(),
        schedule.scenario(scenario + "-" + name, List.of(each.breach.expectation())),
        each.timeline,
        each.silent);
  }

  /** What a reader of the run would see, and when users suffered. */
  private static List<TimelineEntry> timeline(Trial trial) {
    List<TimelineEntry> timeline = new ArrayList<>(trial.report().timeline());
    for (Outage each : trial.outages()) {
      if (each.nanos() > SimTime.SECOND) {
        timeline.add(new TimelineEntry(each.fromNanos(), Level.VIOLATION, "SLO violation starts"));
        timeline.add(
            new TimelineEntry(
                each.toNanos(), Level.NOTE, "SLO violation ends after " + lasting(each)));
      }
    }
    trial.alerts().episodes().stream()
        .filter(each -> each.firedAtMillis().isPresent())
        .forEach(
            each ->
                timeline.add(
                    new TimelineEntry(
                        trial.alerts().nanosAt(each.firedAtMillis().getAsLong()),
                        Level.NOTE,
                        "%s fires (%s)"
                            .formatted(each.alertName(), trial.paging().outcome(each)))));
    timeline.sort(Comparator.comparingLong(TimelineEntry::atNanos));
    return timeline;
  }

  private static String lasting(Outage outage) {
    return PlacedFault.seconds(Math.toIntExact(outage.nanos() / SimTime.SECOND));
  }
}
