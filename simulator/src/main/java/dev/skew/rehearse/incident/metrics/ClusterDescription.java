package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.world.plugin.Plugins;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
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
  private final Map<ServerRole, RecordedLoad> loads = new LinkedHashMap<>();

  ClusterDescription(ServerInventory inventory, DetectorResults evidence) {
    this.inventory = inventory;
    for (ServerRole role : inventory.roles()) {
      Optional<WorkloadTarget> target =
          Plugins.named(SystemSchema.class, role.name()).flatMap(SystemSchema::target);
      if (!role.isHost() && target.isPresent()) {
        RecordedLoad load = RecordedLoad.of(inventory, role, target.get());
        loads.put(role, load);
        if (load.factor() > 1) {
          evidence.note(
              "The scenario sends 1/%s of the recorded %s requests, so it does not reproduce saturation."
                  .formatted(Units.number(load.factor()), role.name()));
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
                    each.role().name(),
                    each.target().instance(),
                    each.aliases(),
                    each.version()))
        .toList();
  }

  /** The YAML text of each top-level key that the metrics determine, in the order of a file. */
  public Map<String, String> sections() {
    Map<String, String> sections = new LinkedHashMap<>();
    sections.put("topology", topology());
    for (ServerRole role : inventory.roles()) {
      role.spec()
          .sections
          .forEach((key, yaml) -> sections.put(key, yaml.apply(inventory.cluster(role))));
    }
    String estimatedLinks = Objects.requireNonNullElse(sections.remove("links"), "");
    sections.put("clocks", clocks());
    sections.put("links", measuredLinks().orElse(estimatedLinks));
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
      String version = each.version();
      boolean isSimulated = each.role().spec().isSimulatedVersion.test(version);
      yaml.append("    - { role: ")
          .append(each.role().name())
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

  /** From the first system that measures round trips between its servers. */
  private Optional<String> measuredLinks() {
    for (ServerRole role : inventory.roles()) {
      if (role.spec().roundTrip != null && inventory.of(role).size() > 1) {
        return Optional.of(links(role, role.spec().roundTrip));
      }
    }
    return Optional.empty();
  }

  private String links(
      ServerRole role, BiFunction<RecordedServer, RecordedServer, Curve> roundTrip) {
    Map<String, Double> latencies = new LinkedHashMap<>();
    List<RecordedServer> members = inventory.of(role);
    for (int i = 0; i < members.size(); i++) {
      for (RecordedServer to : members.subList(i + 1, members.size())) {
        RecordedServer from = members.get(i);
        latencies.put(
            "from: " + from.name() + ", to: " + to.name(),
            roundTrip.apply(from, to).orElse(roundTrip.apply(to, from)).baseline() / 2);
      }
    }
    return withOverrides(
        latencies,
        "  default: { latency: %s } # half of the round-trip time between "
            + role.name()
            + " members\n",
        "  betweenNodes:\n",
        "    - { %s, latency: %s }\n");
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
