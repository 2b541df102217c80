package dev.skew.benchmarks;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.RulePack;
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
 * What it costs to watch whole runs: bytes for each sample of the exporters that a run has, and
 * processor time with and without a monitoring system, by turns in one JVM.
 */
public final class WatchingMain {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final int WARM_UPS = 5;
  private static final int ROUNDS = 11;
  private static final long SEED = 42;
  private static final long DAY_NANOS = 24 * 60 * SimTime.MINUTE;

  private WatchingMain() {}

  /** Measures and prints, from the root of the sources. */
  public static void main(String[] arguments) throws IOException, ScenarioException {
    RunRequest crisis = shipped("truth-crisis", OptionalLong.empty());
    Table sizes = new Table();
    addSize(sizes, "truth-crisis, 8 min", crisis);
    addSize(sizes, "retry-storm, 110 s", shipped("retry-storm", OptionalLong.empty()));
    addSize(sizes, "quiet-week, first day", shipped("quiet-week", OptionalLong.of(DAY_NANOS)));
    sizes.say("quiet-week, first day", "target", "at most 2 B");
    sizes.publish("watched");
    Table costs = new Table();
    addCost(costs, "truth-crisis, 8 min", crisis);
    addCost(costs, "5 Raft nodes, idle, 1 h", RunRequest.of(ClusterRun.RAFT_IDLE.scenario(), SEED));
    costs.publish("watching");
  }

  private static RunRequest shipped(String name, OptionalLong end)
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
    table.say(label, "series", "%,d", size.series());
    table.say(label, "samples", "%,d", size.samples());
    table.say(label, "size per sample", "%.2f B", size.sampleBytes() / samples);
    table.say(
        label,
        "with series overhead",
        "%.2f B",
        (size.sampleBytes() + size.seriesBytes()) / samples);
  }

  private static void addCost(Table table, String label, RunRequest request) {
    String hash = new Simulation().run(request, RunListener.NONE).traceHash();
    double[] alone = new double[ROUNDS];
    double[] scraped = new double[ROUNDS];
    double[] judged = new double[ROUNDS];
    for (int round = -WARM_UPS; round < ROUNDS; round++) {
      int place = Math.max(0, round);
      alone[place] = millis(request, hash, RunListener.NONE);
      scraped[place] = millis(request, hash, new Monitoring(request, List.of())) / alone[place] - 1;
      judged[place] =
          millis(request, hash, new Monitoring(request, RulePack.standard())) / alone[place] - 1;
    }
    table.say(label, "unmonitored", "%,.0f ms", Statistics.median(alone));
    table.say(label, "scraped", "%+.1f %%", 100 * Statistics.median(scraped));
    table.say(label, "target", "at most +10 %%");
    table.say(label, "with rules", "%+.1f %%", 100 * Statistics.median(judged));
  }

  /**
   * Processor time of the simulating thread. What collecting its garbage took is known only by the
   * wall, which beside other work tells more about that.
   */
  private static double millis(RunRequest request, String hash, RunListener listener) {
    long beganNanos = THREADS.getCurrentThreadCpuTime();
    Report report = new Simulation().run(request, listener);
    long endedNanos = THREADS.getCurrentThreadCpuTime();
    if (!report.traceHash().equals(hash)) {
      throw new IllegalStateException("monitoring changed the trace hash");
    }
    return (endedNanos - beganNanos) / 1e6;
  }
}
