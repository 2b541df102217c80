package dev.skew.rehearse.incident.draft;

import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Writes the topology, settings and workloads of an inventory. */
final class ClusterText {

  static final int SERVICE_WORK_MILLIS = 20;

  /** Per workload. A long run lowers its request rate to stay within this number. */
  private static final double MAX_REQUESTS = 20_000;

  private static final double MAX_RATE = 5;

  /** A long run lengthens etcd's heartbeat interval to stay within this number. */
  private static final long MAX_HEARTBEATS = 100_000;

  private static final List<Duration> HEARTBEATS =
      LongStream.of(100, 250, 500, 1_000, 2_500, 5_000).mapToObj(Duration::ofMillis).toList();

  private final DraftInventory inventory;
  private final Duration duration;

  ClusterText(DraftInventory inventory, Duration duration) {
    this.inventory = inventory;
    this.duration = duration;
  }

  List<String> assumptions() {
    List<String> assumptions = new ArrayList<>(inventory.assumptions());
    assumptions.add(
        "Node counts and the load (%s per system) are assumed%s."
            .formatted(rate(), isRateReduced() ? "; the load is low to keep a long run fast" : ""));
    if (!inventory.services().isEmpty()) {
      assumptions.add("The call graph is assumed: one entry service calls each of the others.");
    }
    if (isHeartbeatSlowed()) {
      assumptions.add(
          "To keep a long run fast, etcd's election timeout is %s instead of 1s, so elections take longer and shorter faults cause none. Remove the consensus section for real timing."
              .formatted(Quantities.duration(heartbeat().multipliedBy(10))));
    }
    return assumptions;
  }

  private boolean isRateReduced() {
    return MAX_RATE * duration.toSeconds() > MAX_REQUESTS;
  }

  private String rate() {
    double rate = Math.min(MAX_RATE, MAX_REQUESTS / (double) duration.toSeconds());
    return BigDecimal.valueOf(rate).round(new MathContext(1, RoundingMode.DOWN)).toPlainString()
        + "/s";
  }

  private boolean isHeartbeatSlowed() {
    return inventory.sizes().containsKey(HostNames.ETCD) && !heartbeat().equals(HEARTBEATS.get(0));
  }

  private Duration heartbeat() {
    return HEARTBEATS.stream()
        .filter(interval -> duration.dividedBy(interval) <= MAX_HEARTBEATS)
        .findFirst()
        .orElse(HEARTBEATS.get(HEARTBEATS.size() - 1));
  }

  void write(YamlWriter yaml) {
    topology(yaml);
    if (isHeartbeatSlowed()) {
      String interval = Quantities.duration(heartbeat());
      yaml.line("")
          .line(
              "consensus: { tick: %s, heartbeat: %s, election: %s }"
                  .formatted(
                      interval, interval, Quantities.duration(heartbeat().multipliedBy(10))));
    }
    if (!inventory.services().isEmpty()) {
      services(yaml);
    }
    yaml.line("").line("workloads:");
    workload(yaml, inventory.sizes().containsKey(HostNames.ETCD), "consensus", "linearizable");
    workload(yaml, inventory.sizes().containsKey(HostNames.STORE), "store", "quorum");
    workload(yaml, inventory.sizes().containsKey(HostNames.MYSQL), "replicas", "one");
    workload(yaml, !inventory.services().isEmpty(), "services", "read");
  }

  private void topology(YamlWriter yaml) {
    yaml.line("").line("topology:").line("  nodes:");
    inventory
        .sizes()
        .forEach(
            (group, size) -> {
              for (String node : inventory.nodes(group)) {
                inventory.hosts().entrySet().stream()
                    .filter(host -> host.getValue().equals(node) && !host.getKey().equals(node))
                    .forEach(host -> yaml.comment("    ", node + " is your " + host.getKey()));
              }
              String role =
                  HostNames.isRole(group)
                      ? group
                      : "service, service: " + YamlWriter.quote(group, 63);
              yaml.line(
                  "    - { role: %s, count: %d }%s"
                      .formatted(
                          role,
                          size,
                          group.equals(HostNames.MYSQL) ? " # mysql-0 starts as the primary" : ""));
            });
    if (!inventory.services().isEmpty()) {
      yaml.line("    - { role: service, service: %s }".formatted(DraftInventory.ENTRY_SERVICE));
    }
    yaml.line("    - { role: client }");
  }

  private void services(YamlWriter yaml) {
    List<String> names =
        inventory.services().stream().map(name -> YamlWriter.quote(name, 63)).toList();
    yaml.line("").line("services:").line("  graph:");
    yaml.line("    - { name: %s }".formatted(DraftInventory.ENTRY_SERVICE));
    names.forEach(
        name ->
            yaml.line(
                "    - { name: %s, concurrency: 8, work: %dms }"
                    .formatted(name, SERVICE_WORK_MILLIS)));
    yaml.line("  edges:");
    names.forEach(
        name ->
            yaml.line(
                "    - { from: %s, to: %s, timeout: 1s }"
                    .formatted(DraftInventory.ENTRY_SERVICE, name)));
  }

  private void workload(YamlWriter yaml, boolean isPresent, String target, String read) {
    if (isPresent) {
      Duration firstElection =
          isHeartbeatSlowed() ? heartbeat().multipliedBy(21) : Duration.ofSeconds(5);
      yaml.line("  - name: %s-clients".formatted(target))
          .line("    target: " + target)
          .line("    open: { rate: %s, sessions: 20 }".formatted(rate()))
          .line("    mix: { %s: 1, write: 1 }".formatted(read))
          .line("    start: " + Quantities.duration(firstElection));
    }
  }
}
