package dev.skew.system.etcd;

import dev.skew.rehearse.scenario.ConsensusSettings;
import dev.skew.system.etcd.etcdctl.EtcdAction;
import dev.skew.world.fault.Quantities;
import dev.skew.world.node.ConfigFile;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A member's {@code /etc/default/etcd}, which its systemd unit reads as an environment file. */
final class EtcdConfig {

  static final String PATH = "/etc/default/etcd";
  static final String DEFAULT_TOKEN = "etcd-cluster";

  private static final String LOCAL_PEER = "http://localhost:2380";
  private static final String ADVERTISED = "ETCD_INITIAL_ADVERTISE_PEER_URLS";
  private static final String CLUSTER = "ETCD_INITIAL_CLUSTER";
  private static final String STATE = "ETCD_INITIAL_CLUSTER_STATE";
  private static final String TOKEN = "ETCD_INITIAL_CLUSTER_TOKEN";
  private static final String QUOTA = "ETCD_QUOTA_BACKEND_BYTES";
  private static final String RETENTION = "ETCD_AUTO_COMPACTION_RETENTION";
  private static final String FORCE = "ETCD_FORCE_NEW_CLUSTER";
  private static final Set<String> EDITABLE =
      Set.of(ADVERTISED, CLUSTER, STATE, TOKEN, QUOTA, RETENTION, FORCE);

  private static final Pattern TRUE = Pattern.compile("1|t|T|true|TRUE|True");
  private static final Pattern GO_DURATION = Pattern.compile("(\\d{1,9}(ns|us|ms|s|m|h)){1,6}");

  /** The values that etcd can parse; any other makes it exit at startup. */
  private static final Map<String, Pattern> SYNTAX =
      Map.of(
          STATE, Pattern.compile("new|existing"),
          FORCE, Pattern.compile(TRUE + "|0|f|F|false|FALSE|False"),
          QUOTA, Pattern.compile("-?\\d{1,18}"),
          RETENTION, Pattern.compile("\\d+|([\\d.]+(ns|us|ms|s|m|h)){1,6}"));

  private final String name;
  private final String scheme;

  /** The settings that have only one simulated value, and must be present. */
  private final Map<String, String> required = new LinkedHashMap<>();

  /** The optional settings whose only simulated value is their default. */
  private final Map<String, String> optional;

  private final ConfigFile file;

  /** A drill reads the settings every second, so the text is parsed only after a change. */
  private String parsedText = "";

  private Map<String, String> parsed = Map.of();

  EtcdConfig(NodeId node, List<NodeId> voters, ConsensusSettings settings) {
    name = node.name();
    scheme = settings.scheme();
    optional = Map.of("ETCD_NAME", name, "ETCD_AUTO_COMPACTION_MODE", "periodic");
    required.put("ETCD_DATA_DIR", "/var/lib/etcd");
    required.put("ETCD_LISTEN_PEER_URLS", scheme + "://0.0.0.0:2380");
    required.put("ETCD_LISTEN_CLIENT_URLS", scheme + "://0.0.0.0:2379");
    required.put("ETCD_ADVERTISE_CLIENT_URLS", scheme + "://" + name + ":2379");
    file = new ConfigFile(PATH, "", this::unsupported);
    set("ETCD_NAME", name);
    required.forEach(this::set);
    setCluster(node, voters, settings.initialClusterState());
    set(TOKEN, DEFAULT_TOKEN);
    setQuota(settings.backend().quotaBytes());
    setRetention(settings.backend().autoCompaction());
  }

  ConfigFile file() {
    return file;
  }

  void setCluster(NodeId self, List<NodeId> members, ConsensusSettings.ClusterState state) {
    set(ADVERTISED, peerUrl(self));
    set(
        CLUSTER,
        members.stream().map(each -> each + "=" + peerUrl(each)).collect(Collectors.joining(",")));
    set(STATE, state.label());
  }

  void setQuota(long bytes) {
    set(QUOTA, Long.toString(bytes));
  }

  void setRetention(Duration time) {
    String text = Quantities.duration(time);
    set(RETENTION, GO_DURATION.matcher(text).matches() ? text : time.toSeconds() + "s");
  }

  /** etcd's error for the first invalid value, if any. */
  Optional<String> syntaxError() {
    return values(file.text()).entrySet().stream()
        .filter(each -> !isWellFormed(each.getKey(), each.getValue()))
        .map(
            each ->
                "error verifying flags, invalid value \"%s\" for %s"
                    .formatted(each.getValue(), each.getKey()))
        .findFirst();
  }

  String advertisedUrl() {
    return get(ADVERTISED, LOCAL_PEER);
  }

  /** The entries of {@code ETCD_INITIAL_CLUSTER}, each {@code NAME=URL}. */
  List<String> initialCluster() {
    return List.of(get(CLUSTER, name + "=" + advertisedUrl()).split(",", -1));
  }

  boolean joinsExistingCluster() {
    return get(STATE, "new").equals("existing");
  }

  String token() {
    return get(TOKEN, DEFAULT_TOKEN);
  }

  boolean forcesNewCluster() {
    return TRUE.matcher(get(FORCE, "false")).matches();
  }

  long quotaBytes() {
    long bytes = Long.parseLong(get(QUOTA, "0"));
    return bytes == 0 ? ConsensusSettings.Backend.DEFAULT.quotaBytes() : bytes;
  }

  Duration retention() {
    return retention(get(RETENTION, "0"));
  }

  /** A bare number is in hours. */
  private static Duration retention(String text) {
    return Quantities.duration(text.matches("\\d+") ? text + "h" : text);
  }

  private String peerUrl(NodeId node) {
    return scheme + "://" + node + ":2380";
  }

  private String get(String key, String fallback) {
    if (!parsedText.equals(file.text())) {
      parsedText = file.text();
      parsed = values(parsedText);
    }
    return parsed.getOrDefault(key, fallback);
  }

  private void set(String key, String value) {
    file.setText(EnvironmentFile.with(file.text(), key, value));
  }

  /** etcd treats an empty variable as unset. */
  private static Map<String, String> values(String text) {
    Map<String, String> values = EnvironmentFile.variables(text);
    values.values().removeIf(String::isEmpty);
    return values;
  }

  private static boolean isWellFormed(String key, String value) {
    Pattern syntax = SYNTAX.get(key);
    return syntax == null || syntax.matcher(value).matches();
  }

  private Optional<String> unsupported(String text) {
    Map<String, String> values = values(text);
    required.keySet().forEach(key -> values.putIfAbsent(key, ""));
    return values.entrySet().stream()
        .flatMap(each -> unsupported(each.getKey(), each.getValue()).stream())
        .findFirst();
  }

  private Optional<String> unsupported(String key, String value) {
    String only = required.getOrDefault(key, optional.get(key));
    if (only != null) {
      return only.equals(value)
          ? Optional.empty()
          : Optional.of("Skew simulates only %s=\"%s\"; keep that line".formatted(key, only));
    }
    if (!EDITABLE.contains(key)) {
      return Optional.of(
          "Skew does not simulate %s; you can set ETCD_INITIAL_*, %s, %s and %s"
              .formatted(key, QUOTA, RETENTION, FORCE));
    }
    try {
      if (key.equals(QUOTA) && isWellFormed(key, value) && Long.parseLong(value) != 0) {
        EtcdAction.Configure.requireQuota(Long.parseLong(value));
      } else if (key.equals(RETENTION) && isWellFormed(key, value)) {
        EtcdAction.Configure.requireRetention(retention(value));
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(key + " in Skew: " + e.getMessage());
    }
  }
}
