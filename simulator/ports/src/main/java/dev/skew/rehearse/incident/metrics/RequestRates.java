package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.WorkloadTarget;
import java.util.LinkedHashMap;
import java.util.Map;

/** Requests per second, by the name of the operation in a workload mix. */
public final class RequestRates {
  /** Bounds the cost of a run. */
  private static final double MAX_REQUESTS = 50_000;

  private static final double MIN_RATE_LIMIT = 10;
  private static final double MIN_RATE = 0.01;

  private final String metric;
  private final Map<String, Double> byOperation = new LinkedHashMap<>();

  /** Starts rates that come from a metric. If no server has it, a rate of writes is assumed. */
  public RequestRates(String metric) {
    this.metric = metric;
  }

  public RequestRates add(String operation, double rate) {
    byOperation.put(operation, rate);
    return this;
  }

  /** Adds an item unless the system was idle. Returns the recorded requests per simulated one. */
  double addTo(
      YamlBlock workloads, RecordedCluster cluster, double seconds, WorkloadTarget target) {
    Map<String, Double> rates = new LinkedHashMap<>(byOperation);
    String source = cluster.has(metric) ? metric : "";
    rates.values().removeIf(rate -> rate < MIN_RATE);
    if (source.isEmpty()) {
      rates.put("write", MIN_RATE_LIMIT);
    }
    double limit = Math.max(MIN_RATE_LIMIT, MAX_REQUESTS / seconds);
    double total = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    if (total == 0) {
      return 1;
    }
    double factor = Math.max(1, total / limit);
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
    return factor;
  }
}
