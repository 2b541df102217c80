package dev.skew.benchmarks;

import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.StoreSize;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Measures the cost of monitoring full runs: bytes per sample, and CPU time with and without
 * monitoring, in alternation in one JVM.
 */
public final class WatchingMain {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final int WARM_UPS = 5;
  private static final int ROUNDS = Statistics.rounds(11);
  private static final long SEED = 42;
  private static final long DAY_NANOS = 24 * 60 * SimTime.MINUTE;

  private WatchingMain() {}

  /** Run from the root of the checkout. */
  public static void main(String[] arguments) throws Exception {
    RunRequest crisis = builtIn("truth-crisis", OptionalLong.empty());
    Rounds.publish("watched", () -> sizes(crisis));
    Table costs = new Table();
    addCost(costs, "truth-crisis, 8 min", crisis);
    addCost(costs, "5 Raft nodes, idle, 1 h", RunRequest.of(ClusterRun.RAFT_IDLE.scenario(), SEED));
    costs.publish("watching", ROUNDS);
  }

  private static Table sizes(RunRequest crisis) throws IOException, ScenarioException {
    Table sizes = new Table();
    addSize(sizes, "truth-crisis, 8 min", crisis);
    addSize(sizes, "retry-storm, 125 s", builtIn("retry-storm", OptionalLong.empty()));
    addSize(sizes, "quiet-week, first day", builtIn("quiet-week", OptionalLong.of(DAY_NANOS)));
    return sizes;
  }

  private static RunRequest builtIn(String name, OptionalLong end)
      throws IOException, ScenarioException {
    Path file = Path.of("scenarios", name + ".yaml");
    Scenario scenario = ScenarioReader.read(file.toString(), Files.readString(file));
    return new RunRequest(scenario, SEED, List.of(), end);
  }

  private static void addSize(Table table, String label, RunRequest request) {
    Monitoring monitoring = new Monitoring(request, List.of());
    new Simulation().run(request, monitoring);
    StoreSize size = monitoring.series().size();
    double samples = size.samples();
    table.putText(label, "series", "%,d", size.series());
    table.putText(label, "samples", "%,d", size.samples());
    table.putText(label, "size per sample", "%.2f B", size.sampleBytes() / samples);
    table.putText(
        label,
        "with series overhead",
        "%.2f B",
        (size.sampleBytes() + size.seriesBytes()) / samples);
  }

  private static void addCost(Table table, String label, RunRequest request) {
    String hash = new Simulation().run(request, RunListener.NONE).traceHash();
    double[] unmonitored = new double[ROUNDS];
    double[] scraped = new double[ROUNDS];
    double[] withRules = new double[ROUNDS];
    for (int round = -WARM_UPS; round < ROUNDS; round++) {
      int slot = Math.max(0, round);
      unmonitored[slot] = millis(request, hash, RunListener.NONE);
      scraped[slot] =
          millis(request, hash, new Monitoring(request, List.of())) / unmonitored[slot] - 1;
      withRules[slot] =
          millis(request, hash, new Monitoring(request, request.scenario().builtInRules()))
                  / unmonitored[slot]
              - 1;
    }
    table.putText(label, "unmonitored", "%,.0f ms", Statistics.median(unmonitored));
    table.putText(label, "scraped", "%+.1f %%", 100 * Statistics.median(scraped));
    table.putText(label, "with rules", "%+.1f %%", 100 * Statistics.median(withRules));
  }

  /**
   * The CPU time of the simulating thread. Garbage collection is excluded, because it is reported
   * as wall time, which other load distorts.
   */
  private static double millis(RunRequest request, String hash, RunListener listener) {
    long startNanos = THREADS.getCurrentThreadCpuTime();
    Report report = new Simulation().run(request, listener);
    long endNanos = THREADS.getCurrentThreadCpuTime();
    if (!report.traceHash().equals(hash)) {
      throw new IllegalStateException("monitoring changed the trace hash");
    }
    return (endNanos - startNanos) / 1e6;
  }
}
