package dev.skew.benchmarks;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.MonitoringProfile;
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

/**
 * Measures what a production rate and history add to the CPU time and the heap of a run that
 * evaluates burn-rate rules. The variants alternate in one JVM.
 */
public final class HistoryMain {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final int WARM_UPS = 2;
  private static final int DEFAULT_ROUNDS = 7;

  private static final String SCENARIO =
      """
      name: history
      duration: 30m
      history: %s
      topology:
        nodes:
          - { role: service, service: web, count: 3 }
          - { role: service, service: orders, count: 2 }
          - { role: client }
      services:
        graph:
          - { name: web, errors: 0.02%%, endpoints: [{ name: GET /orders, calls: [orders] }] }
          - { name: orders }
      workloads:
        - { name: users, target: services, open: { %s } }
      timeline:
        - { at: 2m, fault: chaos service fail --service web --share 10%% }
      """;

  private static final String RATIO =
      """
            - record: errors:ratio_rate%1$s
              expr: |
                sum(rate(http_server_request_duration_seconds_count{http_response_status_code=~"5.."}[%1$s]))
                / sum(rate(http_server_request_duration_seconds_count[%1$s]))
      """;

  private static final String ALERTS =
      """
            - record: errors:ratio_rate30d
              expr: sum_over_time(errors:ratio_rate5m[30d]) / count_over_time(errors:ratio_rate5m[30d])
            - alert: FastBurn
              expr: |
                (errors:ratio_rate1h > 0.0144 and errors:ratio_rate5m > 0.0144)
                or (errors:ratio_rate6h > 0.006 and errors:ratio_rate30m > 0.006)
            - alert: SlowBurn
              expr: |
                (errors:ratio_rate1d > 0.003 and errors:ratio_rate2h > 0.003)
                or (errors:ratio_rate3d > 0.001 and errors:ratio_rate6h > 0.001)
      """;

  private record Variant(String label, Scenario scenario) {}

  private final List<Variant> variants = new ArrayList<>();
  private final List<RuleGroup> rules;

  /** Each run has its own seed, so that it cannot reuse the healthy run of an earlier one. */
  private long seed;

  private HistoryMain() throws ScenarioException, BadFileException {
    String sampled = "rate: 10000/s, sample: 100/s";
    add("100/s", "0s", "rate: 100/s");
    add("10,000/s", "0s", sampled);
    add("10,000/s, 3 days", "3d", sampled);
    add("10,000/s, 30 days", "30d", sampled);

    StringBuilder text =
        new StringBuilder("groups:\n  - name: slo\n    interval: 30s\n    rules:\n");
    List.of("5m", "30m", "1h", "2h", "6h", "1d", "3d")
        .forEach(window -> text.append(RATIO.formatted(window)));
    rules = RuleFile.read("slo", text + ALERTS, MonitoringProfile.DEFAULT.dialect()).groups();
  }

  private void add(String label, String history, String arrival) throws ScenarioException {
    String text = SCENARIO.formatted(history, arrival);
    variants.add(new Variant(label, ScenarioReader.read("history.yaml", text)));
  }

  /** Takes the number of rounds. Run from the root of the checkout. */
  public static void main(String[] arguments)
      throws IOException, ScenarioException, BadFileException {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : DEFAULT_ROUNDS;
    new HistoryMain().measure(rounds).publish("history");
  }

  private Table measure(int rounds) {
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
    return table;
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
