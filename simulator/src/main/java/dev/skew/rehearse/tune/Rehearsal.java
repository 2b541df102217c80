package dev.skew.rehearse.tune;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleReplay;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.Pager;
import dev.skew.rehearse.drill.Classifier;
import dev.skew.rehearse.drill.DrillWatch;
import dev.skew.rehearse.drill.FaultClass;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Monitoring;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.tune.Outcome.Heard;
import dev.skew.rehearse.tune.Outcome.Presence;
import dev.skew.rehearse.tune.Outcome.Woken;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.TimelineEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Lives through the futures of a scenario. In each there is one of its faults or none, so that it
 * is known what an alert is about; one that is there has the instant and the nodes that it has in
 * the whole scenario with this seed.
 */
public record Rehearsal(SimulationRunner runner, Scenario scenario) {

  /** What can go wrong in the scenario; none where nothing does. */
  public List<FaultClass> faults() {
    TreeSet<FaultClass> faults = new TreeSet<>();
    scenario.timeline().forEach(entry -> faults.addAll(faultsOf(entry)));
    return List.copyOf(faults);
  }

  private static List<FaultClass> faultsOf(TimelineEntry entry) {
    return entry.script().steps().stream()
        .map(FaultScript.Step::command)
        .flatMap(command -> Classifier.of(command.fault()).stream().limit(1))
        .distinct()
        .toList();
  }

  /** A seed with one of the faults, which take turns, and again without. */
  public List<Outcome> withAndWithout(long seed, List<RuleBook> books) {
    List<FaultClass> faults = faults();
    FaultClass fault = faults.get(Math.floorMod(seed, faults.size()));
    return List.of(live(seed, Optional.of(fault), books), quiet(seed, books));
  }

  /** A seed with which nothing goes wrong. */
  public Outcome quiet(long seed, List<RuleBook> books) {
    return live(seed, Optional.empty(), books);
  }

  /** The scenario with one of its faults, or without any. */
  public Scenario with(Optional<FaultClass> fault) {
    List<TimelineEntry> timeline =
        scenario.timeline().stream()
            .filter(entry -> fault.isPresent() && List.of(fault.get()).containsAll(faultsOf(entry)))
            .toList();
    return new Scenario(
        scenario.name(),
        scenario.description(),
        scenario.teaches(),
        scenario.start(),
        scenario.duration(),
        scenario.topology(),
        scenario.machinery(),
        scenario.workloads(),
        timeline,
        List.of(),
        scenario.expect(),
        Optional.empty(),
        scenario.model());
  }

  private Outcome live(long seed, Optional<FaultClass> fault, List<RuleBook> books) {
    RunRequest request = RunRequest.of(with(fault), seed);
    Monitoring monitoring = new Monitoring(request, List.of());
    DrillWatch truth = new DrillWatch(request);
    Report report = runner.run(request, new Both(monitoring, truth));
    long lasted = report.virtualNanos() / SimTime.MILLISECOND;
    List<Presence> presences =
        truth.faults().stream()
            .map(
                each ->
                    new Presence(
                        each.beganNanos() / SimTime.MILLISECOND,
                        each.isResolved()
                            ? each.resolvedNanos() / SimTime.MILLISECOND
                            : Long.MAX_VALUE))
            .toList();
    return new Outcome(
        seed,
        fault,
        lasted,
        report.virtualNanos() >= scenario.duration().toNanos(),
        presences,
        books.stream().map(book -> heard(book, monitoring, lasted)).toList());
  }

  private static Heard heard(RuleBook book, Monitoring monitoring, long lastedMillis) {
    long start = monitoring.millisAt(0);
    long end = start + lastedMillis;
    RuleSetup setup = monitoring.hindsight();
    IdentityHashMap<Rule.Alerting, List<Rule.Alerting>> alternatives = book.alternatives();
    IdentityHashMap<Rule.Alerting, List<AlertTransition>> byRule = new IdentityHashMap<>();
    IdentityHashMap<Rule.Alerting, Boolean> swept = new IdentityHashMap<>();
    List<AlertTransition> all = new ArrayList<>();
    RuleReplay.run(
        book.groups(),
        rule -> {
          swept.put(rule, true);
          return alternatives.getOrDefault(rule, List.of());
        },
        setup,
        start,
        end,
        (rule, transition) -> {
          byRule.computeIfAbsent(rule, key -> new ArrayList<>()).add(transition);
          if (alternatives.containsKey(rule)) {
            all.add(transition);
          }
        });
    all.sort(Comparator.comparingLong(AlertTransition::atMillis));

    List<List<List<Alarm>>> alarms = new ArrayList<>();
    List<Reading> readings = new ArrayList<>();
    for (int i = 0; i < book.alerts().size(); i++) {
      Rule.Alerting rule = book.alerts().get(i);
      alarms.add(
          book.versions().get(i).stream()
              .limit(swept.containsKey(rule) ? Long.MAX_VALUE : 1)
              .map(each -> Alarm.of(byRule.getOrDefault(each.rule(), List.of()), start))
              .toList());
      readings.add(
          Reading.of(
              rule,
              byRule.getOrDefault(rule, List.of()),
              setup,
              start,
              end,
              book.intervalMillis(i)));
    }
    List<Woken> pages =
        Pager.pages(book.routing(), List.of(), all, end).stream()
            .filter(Page::isFiring)
            .map(page -> new Woken(page.receiver(), page.atMillis() - start))
            .toList();
    return new Heard(alarms, readings, pages);
  }

  /** Sees what a monitoring system sees, and what is true. */
  private record Both(Monitoring monitoring, DrillWatch truth) implements RunListener {

    @Override
    public Optional<TraceListener> traceListener() {
      return truth.traceListener();
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      List<Onlooker> all = new ArrayList<>(monitoring.onlookers(cluster));
      all.addAll(truth.onlookers(cluster));
      return all;
    }
  }
}
