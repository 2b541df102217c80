package dev.skew.clustertest;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.system.pekko.settings.PekkoSettings;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the description of a cluster, and writes it as a scenario. The reader validates it. */
final class ScenarioDraft {

  /** A cluster has usually formed by then. */
  private static final Duration STARTUP = Duration.ofSeconds(10);

  /** The first command of a script meets an application that already has some data. */
  static final Duration SCRIPT_START = Duration.ofSeconds(15);

  /** The final reads need this long without new writes. */
  private static final Duration QUIET_END = Duration.ofSeconds(10);

  record Load(int requestsPerSecond, int keys) {}

  String guardian = "";
  int nodes = 5;
  Duration duration = Duration.ofSeconds(150);
  @Nullable String config;
  @Nullable String adapter;
  @Nullable Load workload;
  final Map<String, Object> settings = new LinkedHashMap<>();
  final Set<String> invariants = new LinkedHashSet<>();
  final Set<String> omittedFaults = new LinkedHashSet<>();

  /** By the name of a built-in invariant; false if it is tolerated. */
  final Map<String, Boolean> isRequired = new LinkedHashMap<>();

  private final Map<String, Map<String, Object>> settingsByNode = new LinkedHashMap<>();

  Map<String, Object> settingsOf(String node) {
    return settingsByNode.computeIfAbsent(node, any -> new LinkedHashMap<>());
  }

  String toYaml() {
    Duration overhead = STARTUP.plus(QUIET_END);
    if (duration.compareTo(overhead) <= 0) {
      throw new IllegalArgumentException(
          "the duration must exceed the %ds that the start and the final checks take, got %s"
              .formatted(overhead.toSeconds(), duration));
    }
    YamlWriter yaml =
        new YamlWriter().put("name", "cluster-test").put("duration", Quantities.duration(duration));
    writeTopology(yaml);
    writeApplication(yaml);
    if (workload != null) {
      yaml.begin("workloads").item(flowOf(workload)).end();
    }
    if (!omittedFaults.isEmpty()) {
      yaml.put("search", new YamlFlow().list("without", List.copyOf(omittedFaults)));
    }
    writeExpectations(yaml);
    return yaml.toString();
  }

  private void writeTopology(YamlWriter yaml) {
    yaml.begin("topology").begin("nodes");
    yaml.item(new YamlFlow().put("role", PekkoSettings.ROLE).put("count", nodes));
    if (workload != null) {
      yaml.item(new YamlFlow().put("role", "client"));
    }
    yaml.end().end();
  }

  private void writeApplication(YamlWriter yaml) {
    yaml.begin("pekko").put("guardian", guardian);
    if (config != null) {
      yaml.put("config", config);
    }
    if (adapter != null) {
      yaml.put("adapter", adapter);
    }
    if (!invariants.isEmpty()) {
      yaml.list("invariants", List.copyOf(invariants));
    }
    if (!settings.isEmpty()) {
      writeSettings(yaml, "settings", settings);
    }
    if (!settingsByNode.isEmpty()) {
      yaml.begin("nodes");
      settingsByNode.forEach((node, values) -> writeSettings(yaml, node, values));
      yaml.end();
    }
    yaml.end();
  }

  private static void writeSettings(YamlWriter yaml, String key, Map<String, Object> values) {
    yaml.begin(key);
    values.forEach(
        (path, value) -> {
          if (value instanceof List<?> items) {
            yaml.list(path, items.stream().map(ScenarioDraft::textOf).toList());
          } else {
            yaml.put(path, textOf(value));
          }
        });
    yaml.end();
  }

  private static String textOf(Object value) {
    if (value instanceof Duration time) {
      return time.toNanos() + "ns";
    }
    if (value instanceof CharSequence || value instanceof Number || value instanceof Boolean) {
      return value.toString();
    }
    throw new IllegalArgumentException(
        "a setting must be a string, a number, a boolean, a java.time.Duration or a"
            + " java.util.List of these, got "
            + value);
  }

  private YamlFlow flowOf(Load load) {
    return new YamlFlow()
        .put("name", "users")
        .put("target", PekkoSettings.ROLE)
        .put("open", new YamlFlow().put("rate", load.requestsPerSecond() + "/s"))
        .put("keys", new YamlFlow().put("count", load.keys()))
        .put("mix", new YamlFlow().put("write", 1).put("linearizable", 1))
        .put("start", Quantities.duration(STARTUP))
        .put("stop", Quantities.duration(duration.minus(QUIET_END)));
  }

  /** An invariant that the scenario names leaves the run undecided if it lacks evidence. */
  private void writeExpectations(YamlWriter yaml) {
    Map<String, Boolean> named = new LinkedHashMap<>();
    if (workload != null) {
      named.put(Invariant.ACKNOWLEDGED_WRITES.label(), true);
      // Only a read shows the loss of a write that a later write replaces.
      named.put(Invariant.LINEARIZABILITY.label(), true);
    }
    if (!invariants.isEmpty()) {
      named.put(Invariant.OWN_INVARIANTS.label(), true);
    }
    named.putAll(isRequired);
    List<YamlFlow> items = new ArrayList<>();
    named.forEach(
        (name, mustHold) -> {
          YamlFlow item = new YamlFlow().put("invariant", name);
          items.add(mustHold ? item : item.put("verdict", "open"));
        });
    if (!items.isEmpty()) {
      yaml.begin("expect");
      items.forEach(yaml::item);
      yaml.end();
    }
  }
}
