package dev.skew.benchmarks;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Compares the CPU time and the heap of monitored runs, which alternate in one JVM. */
final class RunCosts {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final int WARM_UPS = 2;
  private static final int DEFAULT_ROUNDS = Statistics.rounds(7);

  private record Variant(String label, Scenario scenario) {}

  private final List<Variant> variants = new ArrayList<>();
  private final List<RuleGroup> rules;

  /** Each run has its own seed, so that it cannot reuse the healthy run of an earlier one. */
  private long seed;

  /**
   * @param rules the rules, of which at least one must fire in each run
   */
  RunCosts(List<RuleGroup> rules) {
    this.rules = rules;
  }

  /** Adds a scenario. Ratios are relative to the first. */
  void add(String label, String scenario) throws ScenarioException {
    variants.add(new Variant(label, ScenarioReader.read("benchmark.yaml", scenario)));
  }

  /**
   * @param arguments the command line: the number of rounds, or none
   */
  void publish(String name, String[] arguments) throws IOException {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : DEFAULT_ROUNDS;
    for (int round = 0; round < WARM_UPS; round++) {
      round(() -> 0);
    }
    double[] bytes = round(MemoryMain::liveBytes);
    List<double[]> nanos = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      nanos.add(round(THREADS::getCurrentThreadCpuTime));
    }

    Table table = new Table();
    for (int i = 0; i < variants.size(); i++) {
      int index = i;
      String label = variants.get(i).label();
      double[] times = nanos.stream().mapToDouble(round -> round[index]).toArray();
      double[] ratios = nanos.stream().mapToDouble(round -> round[index] / round[0]).toArray();
      table.putText(label, "CPU time", "%,.0f ms", Statistics.median(times) / 1e6);
      table.putText(label, "time ratio", "%.2f", Statistics.median(ratios));
      table.putText(label, "live heap", "%.1f MB", bytes[i] / 1e6);
      table.putText(label, "heap ratio", "%.2f", bytes[i] / bytes[0]);
    }
    table.publish(name, rounds);
  }

  /** How much a gauge rises from before each variant to its end. */
  private double[] round(LongSupplier gauge) {
    double[] rises = new double[variants.size()];
    for (int i = 0; i < rises.length; i++) {
      rises[i] = (double) rise(RunRequest.of(variants.get(i).scenario(), ++seed), gauge);
    }
    return rises;
  }

  private long rise(RunRequest request, LongSupplier gauge) {
    long before = gauge.getAsLong();
    Monitoring monitoring = new Monitoring(request, rules);
    try (Run run = Run.begin(request, monitoring)) {
      run.advanceTo(run.endNanos());
      long after = gauge.getAsLong();
      if (monitoring.episodes().isEmpty() || !monitoring.historyWarnings().isEmpty()) {
        throw new IllegalStateException("no alert fired, or " + monitoring.historyWarnings());
      }
      return after - before;
    }
  }
}
