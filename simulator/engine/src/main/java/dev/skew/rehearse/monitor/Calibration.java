package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.history.HealthyRun;
import dev.skew.observe.history.Stationarity;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSeeds;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The runs without faults from which a scenario's history is drawn. They use the seed of the real
 * run, so that the past has the same leaders, clocks and machines.
 *
 * @param runs the run at the scenario's start time, then any at the extremes of its daily curve, or
 *     longer ones if requests are rare; empty if one did not finish
 * @param warnings why the history may not be realistic
 * @param requests the requests of users in the first run
 * @param isSteady whether the runs finished, and showed a system that stays as it started
 */
public record Calibration(
    List<HealthyRun> runs,
    List<Workload.Arrival.Open> arrivals,
    List<String> warnings,
    RequestCounts requests,
    boolean isSteady) {

  /**
   * Workloads that start later or stop sooner are events of the scenario, and not part of its past.
   */
  public static final Duration LATEST_START = Duration.ofSeconds(30);

  /** Time for elections and clock synchronization. */
  private static final Duration BOOT = Duration.ofSeconds(10);

  /** Time for a workload to connect. */
  private static final Duration RAMP_UP = Duration.ofSeconds(5);

  /** Enough requests to measure their rate within about 1%. */
  private static final double REQUESTS = 24_000;

  /** The calibration delays the run, so its cost is limited. */
  private static final long MAX_EVENTS_PER_SECOND = 30_000;

  private static final int MIN_SLOTS = 24;
  private static final int MAX_SLOTS = 84;

  /** Limits on the longer runs of a scenario with few requests: of each, and of all together. */
  private static final int MAX_LONG_SLOTS = 4_320;

  private static final long MAX_LONG_EVENTS = 3_000_000;
  private static final long MAX_LONG_SAMPLES = 6_000_000;

  /** With fewer requests, a share of 1% is often wrong by more than a quarter. */
  private static final double FEW_REQUESTS = REQUESTS / 4;

  private static final long DAY_MILLIS = 86_400_000;
  private static final long DAY_STEP_MILLIS = 15 * 60_000;

  /** Loads that differ by less share one run. */
  private static final double LOAD_TOLERANCE = 0.02;

  /** Trials of a tuning, branches of a fork and drills of a class differ only in their faults. */
  private static final ValueCache<Key, Calibration> CACHE = new ValueCache<>(8);

  /**
   * @param usefulSlots the length of history, as far as it affects the runs; 0 for the backdrop of
   *     a drill, which gets the shortest runs
   */
  private record Key(
      Scenario healthy, long seed, Duration join, Duration started, long usefulSlots) {}

  /** Why the history of a run is missing or may be unrealistic. */
  public static List<String> warningsOf(RunRequest request) {
    Scenario scenario = request.scenario();
    if (scenario.history().isZero()) {
      return List.of();
    }

    List<String> all = new ArrayList<>(of(scenario, request.seed()).warnings);
    for (Workload each : scenario.workloads()) {
      if (startsLate(each)
          && scenario.workloads().stream()
              .noneMatch(
                  other -> isPartOfPast(other) && other.targetName().equals(each.targetName()))) {
        all.add(
            "workload %s has no history, because it starts after %ds"
                .formatted(each.name(), LATEST_START.toSeconds()));
      }
    }
    return all;
  }

  static Calibration of(Scenario scenario, long seed) {
    return of(scenario, seed, new Simulation());
  }

  /** Calibrates with this runner. A run that starts while the caller holds the result reuses it. */
  public static Calibration of(Scenario scenario, long seed, SimulationRunner runner) {
    Duration started =
        scenario.workloads().stream()
            .filter(Calibration::isPartOfPast)
            .map(each -> each.start().plus(RAMP_UP))
            .reduce(BOOT, (one, other) -> Collections.max(List.of(one, other)));
    Duration join =
        scenario.timeline().stream()
            .map(entry -> entry.window().from())
            .reduce(started, (one, other) -> Collections.min(List.of(one, other)));
    long usefulSlots =
        Math.min(scenario.history().toMillis() / HealthyRun.SLOT_MILLIS, 2L * MAX_LONG_SLOTS);
    Scenario healthy = healthy(scenario, scenario.start(), MAX_SLOTS, Calibration::healthy);
    return CACHE.get(
        new Key(healthy, SystemSeeds.systemOf(scenario, seed), join, started, usefulSlots),
        key -> simulate(key, runner));
  }

  private static boolean startsLate(Workload workload) {
    return workload.start().compareTo(LATEST_START) > 0;
  }

  private static boolean isPartOfPast(Workload workload) {
    Duration stop = workload.stop();
    return !startsLate(workload) && (stop == null || stop.compareTo(LATEST_START) > 0);
  }

  /** A late workload keeps its clients, which are scrape targets, but sends nothing. */
  private static Workload healthy(Workload workload) {
    if (startsLate(workload)) {
      return workload.withStop(Duration.ZERO);
    }
    return isPartOfPast(workload) ? workload.withStop(null) : workload;
  }

  private static Scenario healthy(
      Scenario scenario, Instant start, int slots, UnaryOperator<Workload> change) {
    return new Scenario(
            "healthy",
            "",
            "",
            start,
            Duration.ofMillis(HealthyRun.durationMillis(slots)),
            scenario.topology(),
            scenario.machinery(),
            scenario.workloads().stream().map(change).toList(),
            List.of(),
            List.of(),
            scenario.expect(),
            noiseOf(scenario),
            scenario.model(),
            scenario.monitoring(),
            Map.of())
        .withoutMeasuredExpectations();
  }

  /** Of a drill, only the presence of noise affects a run without faults. */
  static Optional<DrillPart> noiseOf(Scenario scenario) {
    return scenario.hasNoise()
        ? Optional.of(
            new DrillPart(List.of(), Optional.of(1), "", "", "", List.of(), "", List.of(), false))
        : Optional.empty();
  }

  private static Calibration simulate(Key key, SimulationRunner runner) {
    List<Workload.Arrival.Open> arrivals =
        key.healthy.workloads().stream()
            .filter(Calibration::isPartOfPast)
            .map(Workload::arrival)
            .filter(Workload.Arrival.Open.class::isInstance)
            .map(Workload.Arrival.Open.class::cast)
            .toList();
    double simulated =
        arrivals.stream().mapToDouble(each -> each.perSecond() / each.weight()).sum();
    double needed = simulated == 0 ? 0 : REQUESTS / simulated * 1000 / HealthyRun.SLOT_MILLIS;
    int slots =
        key.usefulSlots == 0 ? MIN_SLOTS : (int) Math.max(MIN_SLOTS, Math.min(needed, MAX_SLOTS));
    long middleMillis = (HealthyRun.durationMillis(0) + HealthyRun.durationMillis(slots)) / 2;

    List<Long> times = timesOfDay(arrivals, key.healthy.start().toEpochMilli() + middleMillis);

    Observer own =
        observe(
            key,
            runner,
            key.healthy.start().toEpochMilli(),
            slots,
            load(arrivals, times.get(0)),
            each -> each);
    List<Observer> observers = new ArrayList<>(List.of(own));
    List<Long> extremes = extremes(arrivals, times);
    long affordable = Math.min(MAX_LONG_SLOTS, own.affordableSlots() / extremes.size());
    int longSlots = (int) Math.min((long) needed, Math.min(key.usefulSlots, affordable));
    boolean isLong = longSlots >= 2 * slots;
    for (long time : isLong ? extremes : times.subList(1, times.size())) {
      if (observers.stream().allMatch(each -> each.run.isComplete())) {
        UnaryOperator<Workload> change = each -> isLong ? steady(each, time) : each;
        long start = isLong ? key.healthy.start().toEpochMilli() : time - middleMillis;
        observers.add(
            observe(key, runner, start, isLong ? longSlots : slots, load(arrivals, time), change));
      }
    }

    Observer last = observers.get(observers.size() - 1);
    if (!last.run.isComplete()) {
      String warning =
          last.isOverloaded
              ? "no history: the load is too high to simulate its past; set sample on the open workloads"
              : "no history: the scenario violates an invariant even without faults";
      return new Calibration(List.of(), arrivals, List.of(warning), own.requests, false);
    }
    List<HealthyRun> runs = observers.stream().map(each -> each.run).toList();
    runs.stream().skip(1).forEach(own.run::includeCountersOf);
    List<String> warnings = doubts(runs, arrivals);
    boolean isSteady = warnings.isEmpty();
    scarcity(simulated, last.run.slots(), key.usefulSlots).ifPresent(warnings::add);
    return new Calibration(runs, arrivals, List.copyOf(warnings), own.requests, isSteady);
  }

  /** Warns if history repeats a run with few requests. */
  static Optional<String> scarcity(double perSecond, int runSlots, long historySlots) {
    double requests = perSecond * runSlots * HealthyRun.SLOT_MILLIS / 1000;
    if (requests == 0 || requests >= FEW_REQUESTS || historySlots < 2L * runSlots) {
      return Optional.empty();
    }
    return Optional.of(
        ("history repeats only about %d simulated requests, so rare endpoints and statuses may be"
                + " missing or too frequent; raise the rate or sample of the open workloads")
            .formatted(Math.round(requests)));
  }

  private static Observer observe(
      Key key,
      SimulationRunner runner,
      long startMillis,
      int slots,
      double load,
      UnaryOperator<Workload> change) {
    HealthyRun run =
        new HealthyRun(startMillis, key.join.toMillis(), key.started.toMillis(), slots, load);
    if (ModelFeature.AGED_HOSTS.isIn(key.healthy.model())) {
      run.keepAges();
    }
    Observer observer = new Observer(run);
    Scenario scenario =
        healthy(key.healthy, Instant.ofEpochMilli(startMillis), Math.max(slots, MAX_SLOTS), change);
    runner.run(RunRequest.of(scenario, key.seed), observer);
    return observer;
  }

  /** A workload that keeps the rate that it has at a time since the epoch. */
  private static Workload steady(Workload workload, long atMillis) {
    if (!(workload.arrival() instanceof Workload.Arrival.Open open)) {
      return workload;
    }
    double factor = open.dailyFactor(atMillis);
    return factor == 0
        ? workload.withStop(Duration.ZERO)
        : workload.withArrival(
            new Workload.Arrival.Open(
                open.perSecond() * factor,
                open.sessions(),
                open.sample().map(each -> each * factor),
                Optional.empty(),
                open.fullUpTo()));
  }

  /** The times that have the lowest and the highest load. */
  private static List<Long> extremes(List<Workload.Arrival.Open> arrivals, List<Long> times) {
    Comparator<Long> byLoad = Comparator.comparingDouble(millis -> load(arrivals, millis));
    return Stream.of(Collections.min(times, byLoad), Collections.max(times, byLoad))
        .distinct()
        .toList();
  }

  private static List<String> doubts(List<HealthyRun> runs, List<Workload.Arrival.Open> arrivals) {
    List<String> warnings = new ArrayList<>();
    runs.stream()
        .flatMap(
            run ->
                Stationarity.missingTarget(runs.get(0), run)
                    .or(() -> Stationarity.violation(run))
                    .stream())
        .findFirst()
        .map("history may be unrealistic: even without faults, %s"::formatted)
        .ifPresent(warnings::add);
    if (arrivals.stream()
            .flatMap(each -> each.daily().stream())
            .map(Workload.Daily::peak)
            .distinct()
            .count()
        > 1) {
      warnings.add("history follows the total of the daily curves, but their peaks differ");
    }
    return warnings;
  }

  /** The given time, and those of the day's lowest and highest load if that differs. */
  private static List<Long> timesOfDay(List<Workload.Arrival.Open> arrivals, long ownMillis) {
    List<Long> day =
        LongStream.range(0, DAY_MILLIS / DAY_STEP_MILLIS)
            .mapToObj(step -> ownMillis + step * DAY_STEP_MILLIS)
            .sorted(Comparator.comparingDouble(millis -> load(arrivals, millis)))
            .toList();
    double own = load(arrivals, ownMillis);
    return Stream.concat(
            Stream.of(ownMillis),
            Stream.of(day.get(0), day.get(day.size() - 1))
                .filter(millis -> Math.abs(load(arrivals, millis) - own) > LOAD_TOLERANCE * own))
        .toList();
  }

  /**
   * The requests of users in each slot of the first run. The last, whose requests may be open, is
   * left out.
   */
  public List<RequestCounts.Count> requestsBySlot() {
    return IntStream.range(0, runs.get(0).slots() - 1)
        .mapToObj(
            slot ->
                requests.between(
                    HealthyRun.durationMillis(slot), HealthyRun.durationMillis(slot + 1)))
        .toList();
  }

  /** The total request rate at a time since the epoch. */
  double load(long atMillis) {
    return load(arrivals, atMillis);
  }

  private static double load(List<Workload.Arrival.Open> arrivals, long atMillis) {
    double load = 0;
    for (Workload.Arrival.Open each : arrivals) {
      load += each.perSecond() * each.dailyFactor(atMillis);
    }
    return load;
  }

  /** Takes the snapshots of a run, and ends it after the last one. */
  private static final class Observer implements RunListener, Onlooker {
    private final HealthyRun run;
    private final RequestCounts requests = new RequestCounts(HealthyRun.SLOT_MILLIS);
    private Supplier<List<Candidate>> candidates = List::of;
    private boolean isOverloaded;
    private long events;

    Observer(HealthyRun run) {
      this.run = run;
    }

    /** The total length of the longer runs, judging by the cost of this one. */
    long affordableSlots() {
      return Math.min(
          MAX_LONG_EVENTS * run.slots() / Math.max(1, events),
          MAX_LONG_SAMPLES / Math.max(1, run.width()));
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      Discovery discovery = new Discovery(cluster, true, cluster.scenario().monitoring());
      candidates = discovery::candidates;
      cluster.observeCompletions(requests::onCompleted);
      return Stream.concat(discovery.onlookers().stream(), Stream.of(this)).toList();
    }

    @Override
    public boolean discardsMeasures() {
      return true;
    }

    @Override
    public long nextNanos() {
      return run.isComplete() ? Long.MAX_VALUE : run.nextMillis() * SimTime.MILLISECOND;
    }

    @Override
    public void look(long atNanos) {
      List<ScrapeTarget> listed =
          candidates.get().stream().filter(Candidate::isListed).map(Candidate::lasting).toList();
      while (nextNanos() == atNanos) {
        run.snapshot(listed);
      }
    }

    @Override
    public void onCheckpoint(Checkpoint checkpoint) {
      events = checkpoint.events();
      isOverloaded |=
          checkpoint.events()
              > MAX_EVENTS_PER_SECOND * (checkpoint.atNanos() / SimTime.SECOND + BOOT.toSeconds());
    }

    @Override
    public boolean endsRun(long atNanos) {
      return run.isComplete() || isOverloaded;
    }
  }
}
