package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.world.plugin.Plugins;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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
  private final Map<ServerRole, Double> loadFactors = new LinkedHashMap<>();
  private final YamlBlock workloads = new YamlBlock();
  private final Map<String, YamlBlock> systemSections = new LinkedHashMap<>();

  private final Map<String, Integer> assumedNodes = new TreeMap<>();

  private final Map<String, Integer> services;

  ClusterDescription(
      ServerInventory inventory,
      Optional<RecordedApplication> application,
      DetectorResults evidence) {
    this.inventory = inventory;
    this.services = application.map(RecordedApplication::services).orElse(Map.of());
    application.map(RecordedApplication::sections).ifPresent(systemSections::putAll);
    for (ServerRole role : inventory.roles()) {
      RecordedCluster cluster = inventory.cluster(role);
      addSections(role, cluster, evidence);
      assumedNodes.putAll(role.spec().uses.apply(cluster));
      Optional<WorkloadTarget> target =
          Plugins.named(SystemSchema.class, role.name()).flatMap(SystemSchema::target);
      if (!role.isHost() && target.isPresent()) {
        double seconds = (inventory.lastMillis() - inventory.firstMillis()) / 1000.0;
        double factor =
            role.spec().load.apply(cluster).addTo(workloads, cluster, seconds, target.get());
        loadFactors.put(role, factor);
        if (factor > 1) {
          evidence.note(
              "The scenario sends 1/%s of the recorded %s requests, so it does not reproduce saturation."
                  .formatted(Units.number(factor), role.name()));
        }
      }
    }
    inventory.roles().forEach(role -> assumedNodes.remove(role.name()));
  }

  /** The number of nodes of each role that the recorded servers need, and that the metrics lack. */
  public Map<String, Integer> assumedNodes() {
    return Collections.unmodifiableMap(assumedNodes);
  }

  /** The number of instances of each service behind the ingress. */
  public Map<String, Integer> services() {
    return Collections.unmodifiableMap(services);
  }

  private void addSections(ServerRole role, RecordedCluster cluster, DetectorResults evidence) {
    String note = "The %s metrics imply another value for %s than the scenario has.";
    Consumer<String> onConflict = path -> evidence.note(note.formatted(role.name(), path));
    for (var section : role.spec().sections.entrySet()) {
      String key = section.getKey();
      YamlBlock value = section.getValue().apply(cluster);
      systemSections.merge(key, value, (first, second) -> first.merged(second, key, onConflict));
    }
  }

  public List<Node> nodes() {
    return inventory.servers().stream().map(ClusterDescription::node).toList();
  }

  private static Node node(RecordedServer server) {
    String instance = server.target().instance();
    return new Node(
        server.name(), server.role().name(), instance, server.aliases(), server.version());
  }

  /** The value of each top-level key that the metrics determine, in the order of a file. */
  public Map<String, YamlBlock> sections() {
    Map<String, YamlBlock> measured = new LinkedHashMap<>();
    measured.put("clocks", clocks());
    Stream<YamlBlock> links = inventory.roles().stream().map(this::links);
    measured.put(
        "links", links.filter(each -> !each.isEmpty()).findFirst().orElse(new YamlBlock()));
    measured.put("nodes", disks());
    measured.put("workloads", workloads);
    measured.put(
        "monitoring",
        inventory.servers().isEmpty() ? new YamlBlock() : ProfileSection.of(inventory));
    Map<String, YamlBlock> sections = new LinkedHashMap<>(Map.of("topology", topology()));
    // Empty blocks reserve the places of the systems' own sections.
    systemSections.keySet().stream()
        .filter(key -> !measured.containsKey(key))
        .forEach(key -> sections.putIfAbsent(key, new YamlBlock()));
    sections.putAll(measured);
    // A measured value replaces an estimate, so a conflict needs no note.
    systemSections.forEach(
        (key, estimate) ->
            sections.merge(key, estimate, (own, other) -> own.merged(other, key, path -> {})));
    sections.values().removeIf(YamlBlock::isEmpty);
    return sections;
  }

  double loadFactor(ServerRole role) {
    return loadFactors.getOrDefault(role, 1.0);
  }

  private YamlBlock topology() {
    List<String> regions =
        inventory.servers().stream().map(ClusterDescription::region).distinct().toList();
    boolean hasRegions = regions.size() > 1 && !regions.contains("");
    YamlBlock nodes = new YamlBlock();
    for (RecordedServer each : inventory.servers()) {
      String version = each.version();
      YamlFlow node = new YamlFlow().put("role", each.role().name());
      if (hasRegions) {
        node.list("regions", List.of(region(each)));
      }
      if (each.role().spec().isSimulatedVersion.test(version)) {
        node.put("version", version);
      }
      String origin = each.name() + " is " + each.target().instance();
      nodes.item(node).remark(version.isEmpty() ? origin : origin + ", version " + version);
    }
    assumedNodes.forEach(
        (role, count) ->
            nodes
                .item(new YamlFlow().put("role", role).put("count", count))
                .remark("assumed; not in the metrics"));
    if (!loadFactors.isEmpty() || !services.isEmpty()) {
      nodes.item(new YamlFlow().put("role", "client"));
    }
    YamlBlock topology = hasRegions ? new YamlBlock().list("regions", regions) : new YamlBlock();
    return topology.put("nodes", nodes);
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
  private YamlBlock clocks() {
    YamlBlock byNode = new YamlBlock();
    for (RecordedServer each : inventory.servers()) {
      Curve offset = each.clockOffset();
      double noise = 1 + (inventory.isResampled() ? each.host().intervalMillis() / 1000.0 : 0);
      if (offset.size() > 1
          && Math.min(Math.abs(offset.value(0)), Math.abs(offset.value(1))) > noise
          && Math.abs(offset.value(0)) < Duration.ofDays(365).toSeconds()) {
        YamlFlow clock = new YamlFlow().put("offset", Units.duration(offset.value(0)));
        byNode.put(each.name(), clock.put("ntp", new YamlFlow().put("enabled", false)));
      }
    }
    return new YamlBlock().put("byNode", byNode);
  }

  /** Empty unless the system measures round trips between its servers. */
  private YamlBlock links(ServerRole role) {
    var roundTrip = role.spec().roundTrip;
    Map<YamlFlow, Double> latencies = new LinkedHashMap<>();
    List<RecordedServer> members = inventory.of(role);
    for (int i = 0; i < members.size(); i++) {
      for (RecordedServer to : members.subList(i + 1, members.size())) {
        RecordedServer from = members.get(i);
        latencies.put(
            new YamlFlow().put("from", from.name()).put("to", to.name()),
            roundTrip.apply(from, to).orElse(roundTrip.apply(to, from)).baseline() / 2);
      }
    }
    YamlBlock links = new YamlBlock();
    YamlBlock overrides = new YamlBlock();
    String remark = "half of the round-trip time between " + role.name() + " members";
    summarize(
        latencies,
        usual -> links.put("default", new YamlFlow().put("latency", usual)).remark(remark),
        (link, latency) -> overrides.item(link.put("latency", latency)));
    return links.put("betweenNodes", overrides);
  }

  private YamlBlock disks() {
    Map<String, Double> latencies = new LinkedHashMap<>();
    inventory.servers().forEach(each -> latencies.put(each.name(), each.baselineDiskLatency()));
    YamlBlock nodes = new YamlBlock();
    YamlBlock overrides = new YamlBlock();
    summarize(
        latencies,
        usual -> nodes.put("default", disk(usual)),
        (node, fsync) -> overrides.put(node, disk(fsync)));
    return nodes.put("byNode", overrides);
  }

  private static YamlFlow disk(String fsync) {
    return new YamlFlow().put("disk", new YamlFlow().put("fsync", fsync));
  }

  /** Reports the median as the default, followed by the values that differ notably from it. */
  private static <K> void summarize(
      Map<K, Double> seconds, Consumer<String> onDefault, BiConsumer<K, String> onOverride) {
    seconds.values().removeIf(value -> !(value > 0 && value < MAX_LATENCY_SECONDS));
    if (!seconds.isEmpty()) {
      double usual = seconds.values().stream().sorted().toList().get((seconds.size() - 1) / 2);
      double notable = Math.max(MIN_NOTABLE_SECONDS, usual / 4);
      onDefault.accept(Units.duration(usual));
      seconds.values().removeIf(value -> Math.abs(value - usual) <= notable);
      seconds.forEach((key, value) -> onOverride.accept(key, Units.duration(value)));
    }
  }
}
