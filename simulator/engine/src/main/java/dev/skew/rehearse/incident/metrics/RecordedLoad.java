package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.WorkloadTarget;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The baseline request rates of one system.
 *
 * @param rates per second, by the operation's name in a workload mix
 * @param source the metric that they come from; empty if they are assumed
 * @param factor the number of recorded requests per simulated request
 */
record RecordedLoad(
    WorkloadTarget target, Map<String, Double> rates, String source, double factor) {
  /** Bounds the cost of a run. */
  private static final double MAX_REQUESTS = 50_000;

  private static final double MIN_RATE_LIMIT = 10;
  private static final double MIN_RATE = 0.01;

  static RecordedLoad of(ServerInventory inventory, ServerRole role, WorkloadTarget target) {
    RecordedCluster cluster = inventory.cluster(role);
    RequestRates recorded = role.spec().load.apply(cluster);
    Map<String, Double> rates = new LinkedHashMap<>(recorded.byOperation);
    String source = cluster.has(recorded.source) ? recorded.source : "";
    rates.values().removeIf(rate -> rate < MIN_RATE);
    if (source.isEmpty()) {
      rates.put("write", MIN_RATE_LIMIT);
    }
    double seconds = (inventory.lastMillis() - inventory.firstMillis()) / 1000.0;
    double limit = Math.max(MIN_RATE_LIMIT, MAX_REQUESTS / seconds);
    double total = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    return new RecordedLoad(target, rates, source, Math.max(1, total / limit));
  }

  /** Adds its item to the scenario's {@code workloads}, unless the system was idle. */
  void addTo(YamlBlock workloads) {
    double total = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    if (total == 0) {
      return;
    }
    String scaling = factor > 1 ? "; scaled down to keep runs short" : "";
    String comment =
        source.isEmpty()
            ? "Assumed: the metrics have no request rates."
            : "%s requests per second, from %s%s.".formatted(Units.number(total), source, scaling);
    YamlFlow mix = new YamlFlow();
    rates.forEach((operation, rate) -> mix.put(operation, Units.round(100 * rate / total)));
    YamlFlow open = new YamlFlow().put("rate", Units.number(total / factor) + "/s");
    YamlFlow workload = new YamlFlow().put("name", target.role()).put("target", target.name());
    workloads.comment(comment).item(workload.put("open", open).put("mix", mix));
  }
}
