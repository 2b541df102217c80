package dev.skew.rehearse.search;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tries schedule after schedule: half of them drawn anew, half of them made of earlier ones that
 * came near to breaking a promise or did something that none had done before. What it finds depends
 * on its request alone, and not on how many runs go on at a time.
 */
public final class Search {

  /** Runs of which none knows what another has come to. */
  private static final int BATCH = 32;

  /** Seeds on which nothing may be wrong before anything is broken. */
  private static final int QUIET_SEEDS = 3;

  /** The time within which a new cluster elects its first leader. */
  private static final Duration STARTUP = Duration.ofSeconds(5);

  private final SearchRequest request;
  private final Scenario scenario;
  private final Stage stage;
  private final TrialRunner runner;
  private final Crew crew;
  private final int seconds;
  private final Scheduler scheduler;
  private final Coverage coverage;
  private final Findings findings;
  private final Pool pool = new Pool();
  private final List<Promise> promises = new ArrayList<>();
  private final List<String> expectations;
  private final Set<String> noise = new TreeSet<>();
  private final Map<String, SilentAlert> blind = new TreeMap<>();
  private final Set<String> warnings = new TreeSet<>();
  private String failure = "";
  private int done;
  private int broken;

  private Search(
      SearchRequest request,
      Scenario scenario,
      Stage stage,
      List<FaultKind> kinds,
      TrialRunner runner,
      Crew crew) {
    this.request = request;
    this.scenario = scenario;
    this.stage = stage;
    this.runner = runner;
    this.crew = crew;
    this.seconds = Math.toIntExact(Math.max(1, scenario.duration().toSeconds()));
    this.scheduler = new Scheduler(kinds, seconds);
    this.coverage = new Coverage(kinds);
    this.findings = new Findings(runner, crew, scenario.name());
    this.expectations =
        new Promises(request, scenario, stage)
            .all(Set.of()).stream()
                .flatMap(each -> each.expectations().stream())
                .distinct()
                .toList();
  }

  /**
   * Searches.
   *
   * @param scenario that the request's text says
   * @param goOn gets what is known so far, now and then, and ends the search by saying no
   * @throws NothingToSearchException when no schedule can break a promise, or none is needed to
   */
  public static SearchResult run(
      SearchRequest request,
      Scenario scenario,
      SimulationRunner runner,
      Crew crew,
      Predicate<SearchResult> goOn)
      throws NothingToSearchException, BadFileException {
    Stage stage = Stage.of(request.file(), request.text(), scenario.model());
    Promises promises = new Promises(request, scenario, stage);
    promises.requireBreakable();
    List<FaultKind> kinds = FaultMenu.of(scenario);
    if (kinds.isEmpty()) {
      throw new NothingToSearchException(
          request.file() + ": no fault targets; add a node that is not a client");
    }
    TrialRunner trials =
        new TrialRunner(
            runner,
            new AlertingConfig(request.rules(), List.of(), request.routing()),
            scenario.monitoring());
    Search search = new Search(request, scenario, stage, kinds, trials, crew);
    search.requireQuiet(promises);
    search.run(goOn);
    return search.result();
  }

  /**
   * Lives through a few runs without any fault: they tell what is noise, and must break nothing.
   */
  private void requireQuiet(Promises wanted) throws NothingToSearchException {
    List<Supplier<Trial>> work = new ArrayList<>();
    for (int i = 0; i < QUIET_SEEDS; i++) {
      Schedule quiet = new Schedule(stage, request.seed() + i, seconds, List.of());
      work.add(() -> runner.run(quiet, expectations).orElseThrow());
    }
    List<Trial> trials = crew.all(work);
    for (Trial trial : trials) {
      for (AlertDelivery page : trial.paging().pages()) {
        String name = page.episode().alertName();
        if (!isFromStartup(page.episode(), trial)
            || trials.stream().allMatch(each -> each.paging().includes(name))) {
          noise.add(name);
        }
      }
    }
    failure = trials.get(0).paging().failure();
    trials.get(0).paging().silent().forEach(each -> blind.put(each.name(), each));
    promises.addAll(wanted.all(noise));
    for (Trial trial : trials) {
      requireTested(trial);
      keepBlind(trial);
      for (Promise promise : promises) {
        for (Breach breach : promise.breaches(trial)) {
          throw new NothingToSearchException(
              ("%s: a property is violated with no fault injected (seed %d): %s; fix the "
                      + "scenario, or choose another --promise if the expectation depends on the "
                      + "scenario's timeline")
                  .formatted(request.file(), trial.schedule().seed(), breach.what()));
        }
      }
    }
  }

  /** Whether an alert lasted only as long as a scrape taken before the first election. */
  private boolean isFromStartup(AlertEpisode alert, Trial trial) {
    Duration replaced = STARTUP.plus(scenario.monitoring().longestScrapeInterval());
    long intervalMillis =
        request.rules().stream()
            .filter(
                group ->
                    group.rules().stream().anyMatch(rule -> rule.name().equals(alert.alertName())))
            .mapToLong(RuleGroup::intervalMillis)
            .max()
            .orElse(0);
    return trial.alerts().nanosAt(alert.activeAtMillis()) <= replaced.toNanos()
        && alert.endedAtMillis().isPresent()
        && trial.alerts().nanosAt(alert.endedAtMillis().getAsLong())
            <= replaced.plusMillis(intervalMillis).toNanos();
  }

  private void requireTested(Trial trial) throws NothingToSearchException {
    for (ExpectationResult each : trial.report().expectations()) {
      if (each.untested()) {
        throw new NothingToSearchException(
            request.file() + ": " + each.what() + ": " + each.detail());
      }
    }
  }

  private void run(Predicate<SearchResult> goOn) {
    while (done < request.runs() && goOn.test(result())) {
      List<Supplier<Trial>> work = new ArrayList<>();
      for (int i = done; i < Math.min(done + BATCH, request.runs()); i++) {
        Schedule schedule = next(i);
        work.add(() -> runner.run(schedule, expectations).orElseThrow());
      }
      for (Trial trial : crew.all(work)) {
        done++;
        if (isFiled(trial, goOn) && !goOn.test(result())) {
          return;
        }
      }
    }
  }

  private Schedule next(int number) {
    RandomSource random = new Seed(request.seed()).fork("search", String.valueOf(number)).random();
    if (pool.isEmpty() || random.nextBoolean(0.5)) {
      return new Schedule(stage, request.seed() + number, seconds, scheduler.draw(random));
    }
    Schedule parent = pool.draw(random);
    return parent.withFaults(scheduler.mutate(parent.faults(), random));
  }

  /** Takes in what a run has done, and tells whether it broke a promise. */
  private boolean isFiled(Trial trial, Predicate<SearchResult> goOn) {
    boolean isBroken = promises.stream().anyMatch(each -> !each.breaches(trial).isEmpty());
    keepBlind(trial);
    warnings.addAll(trial.paging().warnings());
    if (trial.paging().failure().isEmpty()) {
      failure = "";
    }
    coverage.add(trial, isBroken);
    if (!isBroken) {
      pool.add(trial, promises.stream().mapToDouble(each -> each.closeness(trial)).max().orElse(0));
      return false;
    }
    broken++;
    for (Promise promise : promises) {
      for (Breach breach : promise.breaches(trial)) {
        findings.add(done, promise, breach, trial, () -> goOn.test(result()));
      }
    }
    return true;
  }

  /** An alert is blind here if it had nothing to read in any run. */
  private void keepBlind(Trial trial) {
    blind
        .keySet()
        .retainAll(
            trial.paging().silent().stream()
                .filter(each -> each.cause() == SilentAlert.Cause.BLIND)
                .map(SilentAlert::name)
                .collect(Collectors.toSet()));
  }

  private SearchResult result() {
    return new SearchResult(
        scenario.name(),
        done,
        broken,
        List.copyOf(noise),
        List.copyOf(blind.values()),
        findings.all(),
        coverage.tried(),
        coverage.pairs(),
        List.copyOf(warnings),
        failure);
  }
}
