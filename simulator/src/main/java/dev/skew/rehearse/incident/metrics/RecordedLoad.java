package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.COMMANDS;
import static dev.skew.rehearse.incident.metrics.MetricNames.COMMITTED;
import static dev.skew.rehearse.incident.metrics.MetricNames.COUNT;
import static dev.skew.rehearse.incident.metrics.MetricNames.GRPC_STARTED;
import static dev.skew.rehearse.incident.metrics.MetricNames.RANGES;
import static dev.skew.rehearse.incident.metrics.MetricNames.REQUEST_LATENCY;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The baseline request rates of one system.
 *
 * @param rates per second, by the operation's name in a workload mix
 * @param source the metric that they come from; empty if they are assumed
 * @param factor the number of recorded requests per simulated request
 */
record RecordedLoad(ServerRole role, Map<String, Double> rates, String source, double factor) {
  /** Bounds the cost of a run. */
  private static final double MAX_REQUESTS = 50_000;

  private static final double MIN_RATE_LIMIT = 10;
  private static final double MIN_RATE = 0.01;

  static RecordedLoad of(ServerInventory inventory, ServerRole role) {
    List<RecordedServer> servers = inventory.of(role);
    Map<String, Double> rates = new LinkedHashMap<>();
    String source =
        switch (role) {
          case ETCD -> etcd(servers, rates);
          case MYSQL -> mysql(servers, rates);
          case STORE -> store(servers, rates);
          case HOST -> "";
        };
    rates.values().removeIf(rate -> rate < MIN_RATE);
    if (source.isEmpty()) {
      rates.put("write", MIN_RATE_LIMIT);
    }
    double seconds = (inventory.lastMillis() - inventory.firstMillis()) / 1000.0;
    double limit = Math.max(MIN_RATE_LIMIT, MAX_REQUESTS / seconds);
    double total = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    return new RecordedLoad(role, rates, source, Math.max(1, total / limit));
  }

  private static String etcd(List<RecordedServer> members, Map<String, Double> rates) {
    if (has(members, GRPC_STARTED)) {
      Map<String, String> methods =
          new TreeMap<>(
              Map.of(
                  "linearizable",
                  "Range",
                  "write",
                  "Put",
                  "compareAndSet",
                  "Txn",
                  "delete",
                  "DeleteRange"));
      methods.forEach(
          (operation, method) ->
              rates.put(
                  operation,
                  total(members, each -> each.target().sum(GRPC_STARTED, "grpc_method", method))));
      return GRPC_STARTED;
    }
    rates.put("linearizable", total(members, each -> each.target().sum(RANGES)));
    // Every member commits every proposal.
    rates.put("write", total(members, each -> each.target().max(COMMITTED)) / members.size());
    return has(members, COMMITTED) ? COMMITTED : "";
  }

  private static String mysql(List<RecordedServer> servers, Map<String, Double> rates) {
    // Replicas count the statements that they apply, so only the primary's are requests.
    List<RecordedServer> primary = servers.subList(0, 1);
    rates.put("one", total(servers, each -> each.target().sum(COMMANDS, "command", "select")));
    rates.put(
        "write",
        total(
            primary,
            each -> each.target().sum(COMMANDS, "command", "insert", "update", "replace")));
    rates.put("delete", total(primary, each -> each.target().sum(COMMANDS, "command", "delete")));
    return has(servers, COMMANDS) ? COMMANDS : "";
  }

  private static String store(List<RecordedServer> nodes, Map<String, Double> rates) {
    String metric = REQUEST_LATENCY + COUNT;
    rates.put("quorum", total(nodes, each -> each.target().sum(metric, "clientrequest", "Read")));
    rates.put("write", total(nodes, each -> each.target().sum(metric, "clientrequest", "Write")));
    return has(nodes, metric) ? metric : "";
  }

  private static boolean has(List<RecordedServer> servers, String metric) {
    return servers.stream().anyMatch(each -> each.target().has(metric));
  }

  /** The sum of the median rates, or of the mean rates where requests are rare. */
  private static double total(
      List<RecordedServer> servers, Function<RecordedServer, Curve> counter) {
    double total = 0;
    for (RecordedServer each : servers) {
      Curve rates = counter.apply(each).rates(each.intervalMillis());
      if (!rates.isEmpty()) {
        total += rates.median() > 0 ? rates.median() : rates.sum() / rates.size();
      }
    }
    return total;
  }

  /** An entry of the scenario's {@code workloads}; empty if the system was idle. */
  String yaml() {
    double total = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    if (total == 0) {
      return "";
    }
    String comment =
        source.isEmpty()
            ? "Assumed: the metrics have no request rates."
            : "%s requests per second, from %s%s."
                .formatted(
                    Units.number(total),
                    source,
                    factor > 1 ? "; scaled down to keep runs short" : "");
    String target =
        role == ServerRole.ETCD ? "consensus" : role == ServerRole.MYSQL ? "replicas" : "store";
    String mix =
        rates.entrySet().stream()
            .map(each -> each.getKey() + ": " + Units.number(100 * each.getValue() / total))
            .collect(Collectors.joining(", "));
    return "  # %s\n  - { name: %s, target: %s, open: { rate: %s/s }, mix: { %s } }\n"
        .formatted(comment, role.label(), target, Units.number(total / factor), mix);
  }
}
