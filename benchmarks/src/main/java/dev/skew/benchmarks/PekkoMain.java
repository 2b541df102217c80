package dev.skew.benchmarks;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;

/** Measures the speed of five real Pekko nodes, and whether finished runs stay in memory. */
public final class PekkoMain {

  private static final String SCENARIO =
      """
      name: pekko
      duration: %s
      topology: { nodes: [{ role: pekko, count: 5 }] }
      timeline: [%s]
      """;

  private static final String SPLIT =
      "{ at: 15s, fault: 'chaos network partition --nodes pekko-0,pekko-1' }";
  private static final String CRASH = "{ at: 6s, for: 1s, fault: chaos node crash --nodes 1 }";

  private static final int WARM_UP_RUNS = 5;
  private static final int ROUNDS = 5;
  private static final int SEEDS = 500;
  private static final int SEEDS_PER_SAMPLE = 100;

  private final Table speed = new Table();
  private final Table memory = new Table();

  private PekkoMain() {}

  /** Run from the root of the checkout. */
  public static void main(String[] arguments) throws IOException, ScenarioException {
    PekkoMain benchmark = new PekkoMain();
    Scenario split = scenario("75s", SPLIT);
    Scenario idle = scenario("10m", "");
    benchmark.put("Split brain for 75 s, first run of a JVM", split, secondsOf(split, 0));
    benchmark.measureMemory(scenario("10s", CRASH));
    benchmark.measureWarm("Idle for 10 minutes", idle);
    benchmark.measureWarm("Split brain for 75 s", split);
    benchmark.speed.publish("pekko", ROUNDS);
    benchmark.memory.publish("seeds", 1);
  }

  private void measureWarm(String row, Scenario scenario) {
    double[] seconds = new double[ROUNDS];
    for (int run = -WARM_UP_RUNS; run < ROUNDS; run++) {
      seconds[Math.max(0, run)] = secondsOf(scenario, WARM_UP_RUNS + run);
    }
    Arrays.sort(seconds);
    put(row, scenario, seconds[ROUNDS / 2]);
  }

  private void put(String row, Scenario scenario, double seconds) {
    speed.put(row, "CPU time", seconds, "%.2f s");
    speed.putText(
        row, "Speed", "%.0fx real time", (double) scenario.duration().toSeconds() / seconds);
  }

  private void measureMemory(Scenario scenario) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      secondsOf(scenario, seed);
      if (seed % SEEDS_PER_SAMPLE == 0) {
        System.gc();
        String row = "After " + seed + " seeds";
        long bytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        int classes = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
        memory.put(row, "Live heap", (double) bytes / 1e6, "%.1f MB");
        memory.putText(row, "Loaded classes", "%,d", classes);
      }
    }
  }

  private static double secondsOf(Scenario scenario, long seed) {
    Stopwatch watch = new Stopwatch();
    watch.start();
    new Simulation().run(RunRequest.of(scenario, seed), RunListener.NONE);
    watch.stop();
    return (double) watch.costNanos() / 1e9;
  }

  private static Scenario scenario(String duration, String timeline) throws ScenarioException {
    return ScenarioReader.read("pekko.yaml", SCENARIO.formatted(duration, timeline));
  }
}
