package dev.skew.alerts.search;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.scenario.Assumptions;
import dev.skew.rehearse.scenario.FaultModel;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.parallel.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs fault schedules, half of them random and half mutated from earlier ones that came close to a
 * violation or showed new behavior. The result depends only on the request, not on parallelism.
 */
public final class Search {

  /** Runs generated without feedback from one another. */
  private static final int BATCH_SIZE = 32;

  /** The runs of a system that reacts slowly are long, so a search of it has few. */
  private static final int SLOW_BATCH_SIZE = 8;

  /** A short search keeps most of its runs for random faults. */
  private static final int RUNS_PER_OPENING = 5;

  /** Seeds that must pass without faults. */
  private static final int BASELINE_SEEDS = 3;

  /** The time within which a new cluster elects its first leader. */
  private static final Duration STARTUP = Duration.ofSeconds(5);

  private final SearchRequest request;
  private final Scenario scenario;
  private final PropertyFactory factory;
  private final ScenarioTemplate template;
  private final StatedFaults stated;
  private final TrialRunner runner;
  private final Workers workers;
  private final int seconds;
  private final Optional<SlowFaults> slowFaults;
  private final ScheduleGenerator generator;
  private final Coverage coverage;
  private final ExposureCounter exposure;
  private final Findings findings;
  private ScheduleCorpus corpus = new ScheduleCorpus();
  private final List<SearchProperty> properties = new ArrayList<>();
  private final List<String> expectations;
  private final Set<String> noise = new TreeSet<>();
  private final Map<String, SilentAlert> blind = new TreeMap<>();
  private final Set<String> warnings = new TreeSet<>();
  private final List<UndecidedRun> undecided = new ArrayList<>();
  private String failure = "";
  private int completedRuns;
  private int failedRuns;

  private Search(SearchRequest request, SimulationRunner simulation, Workers workers)
      throws BadFileException {
    this.request = request;
    this.scenario = request.scenario().scenario();
    this.template = ScenarioTemplate.of(request.file(), request.scenario().text(), scenario);
    Assumptions.paragraph(Assumptions.withoutTimeline(scenario)).ifPresent(warnings::add);
    this.factory = new PropertyFactory(request, scenario, template);
    factory.requireFalsifiable();
    warnOfOpenInvariants();
    List<FaultKind> candidates = FaultCandidates.of(scenario);
    if (candidates.isEmpty()) {
      throw new BadInputException(
          request.file() + ": no fault targets; add a node that is not a client");
    }
    this.stated = new StatedFaults(request.file(), FaultModel.of(scenario));
    stated.warning().ifPresent(warnings::add);
    List<FaultKind> kinds = stated.applyTo(candidates);
    AlertingConfig alerting =
        new AlertingConfig(request.rules(), List.of(), request.alerting().routing());
    this.runner = new TrialRunner(simulation, alerting, scenario.monitoring());
    this.workers = workers;
    this.seconds = Math.toIntExact(Math.max(1, scenario.duration().toSeconds()));
    this.slowFaults = SlowFaults.of(scenario, kinds, seconds);
    slowFaults.flatMap(SlowFaults::warning).ifPresent(warnings::add);
    this.generator = generator(kinds);
    this.coverage = new Coverage(kinds);
    this.exposure = new ExposureCounter(scenario, request.style().name("runs"));
    this.findings = new Findings(runner, workers, scenario.name());
    this.expectations =
        factory.all(Set.of()).stream()
            .flatMap(each -> each.expectations().stream())
            .distinct()
            .toList();
  }

  private ScheduleGenerator generator(List<FaultKind> kinds) {
    if (slowFaults.isPresent()) {
      return StandingFaults.withSlowFaults(kinds, scenario, slowFaults.get());
    }
    return hasBursts()
        ? StandingFaults.withSwarms(kinds, scenario, seconds, factory.lastingShare())
        : new LastingFaults(kinds, seconds);
  }

  private boolean hasBursts() {
    return ModelFeature.SEARCH_IN_BURSTS.isIn(scenario.model());
  }

  /**
   * Runs a search.
   *
   * @param shouldContinue called periodically with the partial result; false stops the search
   * @throws BadInputException if no schedule can violate a property, or one is violated without
   *     faults
   */
  public static SearchResult run(
      SearchRequest request,
      SimulationRunner runner,
      Workers workers,
      Predicate<SearchResult> shouldContinue)
      throws BadFileException {
    Search search = new Search(request, runner, workers);
    search.checkBaseline();
    if (search.findings.all().isEmpty()) {
      search.run(shouldContinue);
    }
    return search.result();
  }

  /**
   * Runs a few fault-free schedules, which identify noisy alerts. An invariant that fails in them
   * is a finding that would hide all others.
   */
  private void checkBaseline() {
    List<Supplier<SearchTrial>> tasks = new ArrayList<>();
    for (int i = 0; i < BASELINE_SEEDS; i++) {
      Schedule baseline = new Schedule(template, request.seed() + i, seconds, List.of());
      tasks.add(() -> runner.run(baseline, expectations));
    }
    List<SearchTrial> trials = workers.runAll(tasks);
    for (SearchTrial trial : trials) {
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
    properties.addAll(factory.all(noise));
    warnOfUndecided(trials.get(0));
    for (SearchTrial trial : trials) {
      requireTested(trial);
      exposure.addFaultless(trial);
      retainBlindAlerts(trial);
      for (SearchProperty property : properties) {
        property.violations(trial).forEach(each -> recordWithoutFault(property, each, trial));
      }
      if (!findings.all().isEmpty()) {
        completedRuns = 1;
        failedRuns = 1;
        return;
      }
    }
  }

  private void recordWithoutFault(
      SearchProperty property, PropertyViolation violation, SearchTrial trial) {
    if (!hasBursts() || property.evidence(trial, violation).isEmpty()) {
      throw new BadInputException(
          ("%s: a property is violated with no fault injected (seed %d): %s; fix the "
                  + "scenario, or choose another --promise if the expectation depends on the "
                  + "scenario's timeline")
              .formatted(request.file(), trial.schedule().seed(), violation.description()));
    }
    findings.add(1, property, violation, trial, () -> true);
  }

  private void warnOfOpenInvariants() {
    List<String> open = factory.openInvariants().stream().map(Invariant::label).toList();
    if (!open.isEmpty()) {
      warnings.add("not searched, because expect leaves them open: " + String.join(", ", open));
    }
  }

  /** An undecided check reports no violation, which would look like a search without findings. */
  private void warnOfUndecided(SearchTrial baseline) {
    if (ModelFeature.LINEARIZABILITY_ON_REQUEST.isIn(scenario.model())) {
      baseline.report().expectations().stream()
          .filter(each -> each.undecided() && !each.met())
          .map(
              each ->
                  "the search can miss violations of '%s' (%s)"
                      .formatted(each.what(), each.detail()))
          .forEach(warnings::add);
    }
  }

  /** Whether an alert lasted only as long as a scrape taken before the first election. */
  private boolean isFromStartup(AlertEpisode alert, SearchTrial trial) {
    Duration replaced = STARTUP.plus(scenario.monitoring().longestScrapeInterval());
    String name = alert.alertName();
    long intervalMillis =
        request.rules().stream()
            .filter(group -> group.rules().stream().map(Rule::name).anyMatch(name::equals))
            .mapToLong(RuleGroup::intervalMillis)
            .max()
            .orElse(0);
    return trial.alerts().nanosAt(alert.activeAtMillis()) <= replaced.toNanos()
        && alert.endedAtMillis().isPresent()
        && trial.alerts().nanosAt(alert.endedAtMillis().getAsLong())
            <= replaced.plusMillis(intervalMillis).toNanos();
  }

  private void requireTested(SearchTrial trial) {
    for (ExpectationResult each : trial.report().expectations()) {
      if (each.untested()) {
        throw new BadInputException(request.file() + ": " + each.what() + ": " + each.detail());
      }
    }
  }

  private void run(Predicate<SearchResult> shouldContinue) {
    List<Schedule> openings =
        generator.openings().stream()
            .limit(request.runs() / RUNS_PER_OPENING)
            .map(faults -> new Schedule(template, request.seed(), seconds, faults))
            .toList();
    boolean goesOn = runBatch(openings, shouldContinue);
    corpus = new ScheduleCorpus(); // their long faults leave no room for a mutation
    int batchSize = slowFaults.isPresent() ? SLOW_BATCH_SIZE : BATCH_SIZE;
    while (goesOn && completedRuns < request.runs()) {
      List<Schedule> batch =
          IntStream.range(completedRuns, Math.min(completedRuns + batchSize, request.runs()))
              .mapToObj(number -> next(number - openings.size()))
              .toList();
      goesOn = runBatch(batch, shouldContinue);
    }
  }

  /** Returns false if the search is to stop. */
  private boolean runBatch(List<Schedule> schedules, Predicate<SearchResult> shouldContinue) {
    if (schedules.isEmpty()) {
      return true;
    }
    if (!shouldContinue.test(result())) {
      return false;
    }
    List<Supplier<SearchTrial>> tasks = new ArrayList<>();
    schedules.forEach(schedule -> tasks.add(() -> runWithRecovery(schedule)));
    for (SearchTrial trial : workers.runAll(tasks)) {
      completedRuns++;
      if (recordTrial(trial, shouldContinue) && !shouldContinue.test(result())) {
        return false;
      }
    }
    return true;
  }

  /** A slow system that cannot be checked at the end of a run gets one that is twice as long. */
  private SearchTrial runWithRecovery(Schedule schedule) {
    SearchTrial trial = runner.run(schedule, expectations);
    boolean needsTime =
        slowFaults.isPresent()
            && trial.report().verdict() == Report.Verdict.UNDECIDED
            && schedule.seconds() == seconds;
    return needsTime ? runner.run(schedule.withSeconds(2 * seconds), expectations) : trial;
  }

  private Schedule next(int number) {
    RandomSource random = new Seed(request.seed()).fork("search", String.valueOf(number)).random();
    if (corpus.isEmpty() || random.nextBoolean(0.5)) {
      return new Schedule(template, request.seed() + number, seconds, generator.generate(random));
    }
    ScheduleCorpus.Parent parent = corpus.draw(random);
    return parent.schedule().withFaults(generator.mutate(parent, random));
  }

  /** Records a run and returns whether it violated a property. */
  private boolean recordTrial(SearchTrial trial, Predicate<SearchResult> shouldContinue) {
    boolean isViolation = properties.stream().anyMatch(each -> !each.violations(trial).isEmpty());
    retainBlindAlerts(trial);
    warnings.addAll(trial.paging().warnings());
    if (trial.paging().failure().isEmpty()) {
      failure = "";
    }
    coverage.add(trial, isViolation);
    exposure.add(trial, isViolation);
    if (!isViolation) {
      noteIfUndecided(trial);
      corpus.add(
          trial, properties.stream().mapToDouble(each -> each.closeness(trial)).max().orElse(0));
      return false;
    }
    failedRuns++;
    for (SearchProperty property : properties) {
      for (PropertyViolation violation : property.violations(trial)) {
        findings.add(
            completedRuns, property, violation, trial, () -> shouldContinue.test(result()));
      }
    }
    return true;
  }

  /** A system that reacts slowly may not have recovered when its data is to be checked. */
  private void noteIfUndecided(SearchTrial trial) {
    List<ExpectationResult> open = trial.report().undecidedExpectations();
    if (slowFaults.isPresent() && !open.isEmpty()) {
      undecided.add(
          new UndecidedRun(
              trial.schedule().seed(),
              trial.schedule().scenario(scenario.name() + "-undecided", expectations),
              "%s (%s)".formatted(open.get(0).what(), open.get(0).detail())));
    }
  }

  private List<String> allWarnings() {
    List<String> all = new ArrayList<>(warnings);
    if (!undecided.isEmpty()) {
      all.add(
          "%s remained undecided; the first on: %s"
              .formatted(Sentences.count(undecided.size(), "run"), undecided.get(0).reason()));
    }
    return List.copyOf(all);
  }

  /** An alert is blind if it was untested in every run. */
  private void retainBlindAlerts(SearchTrial trial) {
    List<String> names =
        trial.paging().silent().stream()
            .filter(each -> each.cause() == SilentAlert.Cause.BLIND)
            .map(SilentAlert::name)
            .toList();
    blind.keySet().retainAll(names);
  }

  private SearchResult result() {
    return new SearchResult(
        scenario.name(),
        completedRuns,
        failedRuns,
        List.copyOf(noise),
        List.copyOf(blind.values()),
        findings.all(),
        coverage.variants(),
        coverage.pairs(),
        exposure.exposure(),
        stated.untried(hasBursts()),
        allWarnings(),
        failure,
        List.copyOf(undecided));
  }
}
