package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.APP_INFO;
import static dev.skew.rehearse.incident.metrics.MetricNames.ETCD_VERSION;
import static dev.skew.rehearse.incident.metrics.MetricNames.MYSQL_VERSION;

import dev.skew.kernel.text.YamlText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The recorded cluster in normal operation, as sections of a scenario. */
public final class ClusterDescription {
  private static final double MIN_NOTABLE_SECONDS = 0.001;
  private static final double MAX_LATENCY_SECONDS = 60;

  /**
   * A simulated node and the server that it represents.
   *
   * @param aliases its host, pod and machine names
   * @param version empty if the metrics do not have it
   */
  public record Node(
      String name, String role, String instance, List<String> aliases, String version) {}

  private final ServerInventory inventory;
  private final Map<ServerRole, RecordedLoad> loads = new TreeMap<>();

  ClusterDescription(ServerInventory inventory, DetectorResults evidence) {
    this.inventory = inventory;
    for (ServerRole role : List.of(ServerRole.ETCD, ServerRole.MYSQL, ServerRole.STORE)) {
      if (!inventory.of(role).isEmpty()) {
        RecordedLoad load = RecordedLoad.of(inventory, role);
        loads.put(role, load);
        if (load.factor() > 1) {
          evidence.note(
              "The scenario sends 1/%s of the recorded %s requests, so it does not reproduce saturation."
                  .formatted(Units.number(load.factor()), role.label()));
        }
      }
    }
  }

  public List<Node> nodes() {
    return inventory.servers().stream()
        .map(
            each ->
                new Node(
                    each.name(),
                    each.role().label(),
                    each.target().instance(),
                    each.aliases(),
                    version(each)))
        .toList();
  }

  /** The YAML text of each top-level key that the metrics determine, in the order of a file. */
  public Map<String, String> sections() {
    Map<String, String> sections = new LinkedHashMap<>();
    sections.put("topology", topology());
    sections.put("consensus", consensus());
    sections.put("store", store());
    sections.put("clocks", clocks());
    sections.put("links", links());
    sections.put("nodes", disks());
    sections.put(
        "workloads", loads.values().stream().map(RecordedLoad::yaml).collect(Collectors.joining()));
    sections.put("monitoring", ProfileSection.of(inventory));
    sections.values().removeIf(String::isEmpty);
    sections.replaceAll((key, body) -> key + ":\n" + body);
    return sections;
  }

  double loadFactor(ServerRole role) {
    RecordedLoad load = loads.get(role);
    return load == null ? 1 : load.factor();
  }

  private static String version(RecordedServer server) {
    RecordedTarget target = server.target();
    return Stream.of(
            target.values(ETCD_VERSION, "server_version"),
            target.values(MYSQL_VERSION, "version"),
            target.values(APP_INFO, "app_version"))
        .flatMap(List::stream)
        .findFirst()
        .orElse("");
  }

  private String topology() {
    List<String> regions = inventory.servers().stream().map(ClusterDescription::region).toList();
    Set<String> distinct = new LinkedHashSet<>(regions);
    boolean hasRegions = distinct.size() > 1 && !distinct.contains("");
    StringBuilder yaml = new StringBuilder();
    if (hasRegions) {
      yaml.append("  regions: [").append(String.join(", ", distinct)).append("]\n");
    }
    yaml.append("  nodes:\n");
    for (RecordedServer each : inventory.servers()) {
      String version = version(each);
      boolean isSimulated =
          each.role() == ServerRole.STORE && version.matches("v\\d{1,4}(\\.\\d{1,4}){2}");
      yaml.append("    - { role: ")
          .append(each.role().label())
          .append(hasRegions ? ", regions: [" + region(each) + "]" : "")
          .append(isSimulated ? ", version: " + version : "")
          .append(" } ")
          .append(
              YamlText.comment(
                  each.name()
                      + " is "
                      + each.target().instance()
                      + (version.isEmpty() ? "" : ", version " + version)));
    }
    return yaml + (loads.isEmpty() ? "" : "    - { role: client }\n");
  }

  /** The value of a location label, if it is a valid name. */
  private static String region(RecordedServer server) {
    return Stream.of("region", "datacenter", "dc", "zone")
        .map(server.target().labels()::get)
        .filter(value -> value.matches("[a-z][a-z0-9-]{1,62}"))
        .findFirst()
        .orElse("");
  }

  private String consensus() {
    return inventory.of(ServerRole.ETCD).stream()
        .map(ClusterDescription::version)
        .filter(version -> !version.isEmpty())
        .findFirst()
        .map(
            version ->
                version.matches("3\\.[0-4]\\..*")
                    ? "  release: etcd-3.4\n"
                    : "  release: etcd-3.5\n  preVote: true # the default since etcd 3.5\n")
        .orElse("");
  }

  private String store() {
    int count = inventory.of(ServerRole.STORE).size() + inventory.of(ServerRole.HOST).size();
    return count == 0
        ? ""
        : "  # Assumed: the metrics do not show the replication factor.\n"
            + "  keyspaces: [{ name: data, versioning: last-write-wins, replicas: %d }]\n"
                .formatted(Math.min(3, count));
  }

  /** Offsets that exist from the start. */
  private String clocks() {
    StringBuilder yaml = new StringBuilder();
    for (RecordedServer each : inventory.servers()) {
      Curve offset = each.clockOffset();
      double noise = 1 + (inventory.isResampled() ? each.host().intervalMillis() / 1000.0 : 0);
      if (offset.size() > 1
          && Math.min(Math.abs(offset.value(0)), Math.abs(offset.value(1))) > noise
          && Math.abs(offset.value(0)) < Duration.ofDays(365).toSeconds()) {
        yaml.append(
            "    %s: { offset: %s, ntp: { enabled: false } }\n"
                .formatted(each.name(), Units.duration(offset.value(0))));
      }
    }
    return yaml.isEmpty() ? "" : "  byNode:\n" + yaml;
  }

  private String links() {
    Map<String, Double> latencies = new LinkedHashMap<>();
    List<RecordedServer> members = inventory.of(ServerRole.ETCD);
    if (members.size() < 2) {
      return storeLinks();
    }
    for (int i = 0; i < members.size(); i++) {
      for (RecordedServer to : members.subList(i + 1, members.size())) {
        RecordedServer from = members.get(i);
        latencies.put(
            "from: " + from.name() + ", to: " + to.name(),
            from.roundTrip(to).orElse(to.roundTrip(from)).baseline() / 2);
      }
    }
    return withOverrides(
        latencies,
        "  default: { latency: %s } # half of the round-trip time between etcd members\n",
        "  betweenNodes:\n",
        "    - { %s, latency: %s }\n");
  }

  /** A quorum read takes one round trip, so its latency bounds that of the links. */
  private String storeLinks() {
    double read =
        inventory.of(ServerRole.STORE).stream()
            .mapToDouble(each -> each.coordinatorLatency().baseline())
            .filter(seconds -> seconds > 0 && seconds < MAX_LATENCY_SECONDS)
            .min()
            .orElse(0);
    return read == 0
        ? ""
        : "  default: { latency: %s } # at most: half of the coordinator latency\n"
            .formatted(Units.duration(read / 2));
  }

  private String disks() {
    Map<String, Double> latencies = new LinkedHashMap<>();
    inventory.servers().forEach(each -> latencies.put(each.name(), each.baselineDiskLatency()));
    return withOverrides(
        latencies,
        "  default: { disk: { fsync: %s } }\n",
        "  byNode:\n",
        "    %s: { disk: { fsync: %s } }\n");
  }

  /** The median as the default, followed by the values that differ notably from it. */
  private static String withOverrides(
      Map<String, Double> seconds, String defaultLine, String heading, String overrideLine) {
    seconds.values().removeIf(value -> !(value > 0 && value < MAX_LATENCY_SECONDS));
    if (seconds.isEmpty()) {
      return "";
    }
    double usual = seconds.values().stream().sorted().toList().get((seconds.size() - 1) / 2);
    String overrides =
        seconds.entrySet().stream()
            .filter(
                each ->
                    Math.abs(each.getValue() - usual) > Math.max(MIN_NOTABLE_SECONDS, usual / 4))
            .map(each -> overrideLine.formatted(each.getKey(), Units.duration(each.getValue())))
            .collect(Collectors.joining());
    return defaultLine.formatted(Units.duration(usual))
        + (overrides.isEmpty() ? "" : heading + overrides);
  }
}
