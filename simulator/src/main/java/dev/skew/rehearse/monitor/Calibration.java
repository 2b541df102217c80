package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.history.HealthyRun;
import dev.skew.observe.history.Stationarity;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The runs without faults from which a scenario's history is drawn. They use the seed of the real
 * run, so that the past has the same leaders, clocks and machines.
 *
 * @param runs the run at the scenario's start time, then any at the extremes of its daily curve;
 *     empty if one did not finish
 * @param warnings why the history may not be realistic
 */
public record Calibration(
    List<HealthyRun> runs, List<Workload.Arrival.Open> arrivals, List<String> warnings) {

  /**
   * Workloads that start later or stop sooner are events of the scenario, and not part of its past.
   */
  private static final Duration LATEST_START = Duration.ofSeconds(30);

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
  private static final long DAY_MILLIS = 86_400_000;
  private static final long DAY_STEP_MILLIS = 15 * 60_000;

  /** Loads that differ by less share one run. */
  private static final double LOAD_TOLERANCE = 0.02;

  /** The trials of a tuning and the branches of a fork differ only in their faults. */
  private static final Map<Key, SoftReference<Calibration>> RECENT = new LinkedHashMap<>();

  private static final int MAX_RECENT = 8;

  private record Key(Scenario healthy, long seed, Duration join, Duration started) {}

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

  /** Calibrates with this runner. A run that starts soon afterwards reuses the result. */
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
    Key key = new Key(healthy(scenario, scenario.start()), seed, join, started);

    synchronized (RECENT) {
      Calibration known = RECENT.getOrDefault(key, new SoftReference<>(null)).get();
      if (known != null) {
        return known;
      }
    }
    Calibration created = simulate(key, runner);
    synchronized (RECENT) {
      RECENT.put(key, new SoftReference<>(created));
      if (RECENT.size() > MAX_RECENT) {
        RECENT.remove(RECENT.keySet().iterator().next());
      }
    }
    return created;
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

  private static Scenario healthy(Scenario scenario, Instant start) {
    return new Scenario(
            scenario.name(),
            "",
            "",
            start,
            Duration.ofMillis(HealthyRun.durationMillis(MAX_SLOTS)),
            scenario.topology(),
            scenario.machinery(),
            scenario.workloads().stream().map(Calibration::healthy).toList(),
            List.of(),
            List.of(),
            scenario.expect(),
            Optional.empty(),
            scenario.model(),
            scenario.monitoring(),
            Map.of())
        .withoutMeasuredExpectations();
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
    int slots = (int) Math.max(MIN_SLOTS, Math.min(needed, MAX_SLOTS));
    long middleMillis = (HealthyRun.durationMillis(0) + HealthyRun.durationMillis(slots)) / 2;

    List<HealthyRun> runs = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (long middle : timesOfDay(arrivals, key.healthy.start().toEpochMilli() + middleMillis)) {
      long start = middle - middleMillis;
      HealthyRun run =
          new HealthyRun(
              start, key.join.toMillis(), key.started.toMillis(), slots, load(arrivals, middle));
      Observer observer = new Observer(run);
      runner.run(
          RunRequest.of(healthy(key.healthy, Instant.ofEpochMilli(start)), key.seed), observer);
      if (!run.isComplete()) {
        String warning =
            observer.isOverloaded
                ? "no history: the load is too high to simulate its past; set sample on the open workloads"
                : "no history: the scenario violates an invariant even without faults";
        return new Calibration(List.of(), arrivals, List.of(warning));
      }
      runs.add(run);
    }

    runs.stream()
        .flatMap(run -> Stationarity.violation(run).stream())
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
    return new Calibration(List.copyOf(runs), arrivals, List.copyOf(warnings));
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
    private List<TelemetryTargets.Candidate> candidates = List.of();
    private boolean isOverloaded;

    Observer(HealthyRun run) {
      this.run = run;
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      Discovery discovery = Discovery.of(cluster, cluster.scenario());
      candidates = discovery.candidates();
      return Stream.concat(discovery.onlookers().stream(), Stream.of(this)).toList();
    }

    @Override
    public long nextNanos() {
      return run.isComplete() ? Long.MAX_VALUE : run.nextMillis() * SimTime.MILLISECOND;
    }

    @Override
    public void look(long atNanos) {
      List<ScrapeTarget> listed =
          candidates.stream()
              .filter(each -> each.isListed().getAsBoolean())
              .map(TelemetryTargets.Candidate::target)
              .toList();
      while (nextNanos() == atNanos) {
        run.snapshot(listed);
      }
    }

    @Override
    public void onCheckpoint(Checkpoint checkpoint) {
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
