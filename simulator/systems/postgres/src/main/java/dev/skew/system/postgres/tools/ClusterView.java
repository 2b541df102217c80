package dev.skew.system.postgres.tools;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.DynamicConfig;
import dev.skew.system.postgres.patroni.Patroni;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The keys of a cluster, as {@code GET /cluster} and {@code patronictl} present them. */
record ClusterView(ClusterState keys) {
  private static final List<String> COLUMNS =
      List.of("Cluster", "Member", "Host", "Role", "State", "TL", "Lag in MB");
  private static final List<String> OPTIONAL_COLUMNS =
      List.of("Pending restart", "Scheduled restart", "Tags");

  boolean isPaused() {
    return keys.config().filter(DynamicConfig::isPaused).isPresent();
  }

  boolean isLeader(String member) {
    return keys.leader().filter(member::equals).isPresent();
  }

  /** The members with a role of {@code --role}. */
  List<String> names(String role) {
    return switch (role) {
      case "leader", "primary", "master" -> keys.leader().stream().toList();
      case "standby-leader" -> List.of();
      default ->
          keys.members().stream()
              .map(ClusterState.Member::name)
              .filter(name -> role.equals("any") || !isLeader(name))
              .toList();
    };
  }

  Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("members", keys.members().stream().map(this::json).toList());
    if (isPaused()) {
      json.put("pause", true);
    }
    return json;
  }

  private Map<String, Object> json(ClusterState.Member member) {
    String name = member.name();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", name);
    json.put("role", roleOf(name));
    json.put("state", member.state());
    json.put("api_url", Patroni.apiUrl(name));
    json.put("host", name);
    json.put("port", Postgres.PORT);
    for (String key : List.of("timeline", "pending_restart", "tags")) {
      if (member.data().has(key)) {
        json.put(key, PlainData.of(member.data().get(key)));
      }
    }
    if (!isLeader(name)) {
      json.put(
          "lag",
          member.lsn() == 0 ? "unknown" : (Object) Math.max(0, keys.leaderLsn() - member.lsn()));
    }
    return json;
  }

  private String roleOf(String name) {
    if (isLeader(name)) {
      return "leader";
    }
    return keys.syncStandbys().contains(name) ? "sync_standby" : "replica";
  }

  /** The output of {@code list}, or with the format {@code topology} of that command. */
  String list(String scope, String format, boolean isExtended) {
    boolean isTree = format.equals("topology");
    List<Map<String, Object>> members =
        keys.members().stream()
            .sorted(Comparator.comparing(each -> isTree && !isLeader(each.name())))
            .map(each -> cells(scope, json(each), isTree && !isLeader(each.name()) ? "+ " : ""))
            .toList();
    List<String> columns = new ArrayList<>(COLUMNS);
    OPTIONAL_COLUMNS.stream()
        .filter(column -> isExtended || members.stream().anyMatch(each -> each.containsKey(column)))
        .forEach(columns::add);
    List<List<Object>> rows =
        members.stream()
            .map(each -> columns.stream().map(column -> each.getOrDefault(column, "")).toList())
            .toList();
    boolean isNoted = isPaused() && (isTree || format.equals("pretty"));
    return new Listing(" Cluster: " + scope + " ", columns, rows).format(format)
        + (isNoted ? " Maintenance mode: on\n" : "");
  }

  private static Map<String, Object> cells(
      String scope, Map<String, Object> member, String indent) {
    Map<String, Object> cells = new TreeMap<>(Map.of("Cluster", scope));
    member.forEach(
        (key, value) -> {
          switch (key) {
            case "name" -> cells.put("Member", indent + value);
            case "host" -> cells.put("Host", value);
            case "role" -> cells.put("Role", roleTitle(value));
            case "state" -> cells.put("State", value);
            case "timeline" -> cells.put("TL", value);
            case "lag" ->
                cells.put(
                    "Lag in MB",
                    value instanceof Long bytes ? (long) Math.rint(bytes / 0x1p20) : value);
            case "pending_restart" -> cells.put("Pending restart", "*");
            case "tags" -> cells.put("Tags", value);
            default -> {}
          }
        });
    return cells;
  }

  private static String roleTitle(Object value) {
    if (value.equals("leader")) {
      return "Leader";
    }
    return value.equals("replica") ? "Replica" : "Sync Standby";
  }

  String history(String format) {
    List<String> columns = List.of("TL", "LSN", "Reason", "Timestamp", "New Leader");
    List<List<Object>> rows = new ArrayList<>();
    for (JsonNode line : keys.history()) {
      rows.add(
          IntStream.range(0, columns.size())
              .mapToObj(i -> line.has(i) ? PlainData.of(line.get(i)) : "")
              .toList());
    }
    return new Listing("", columns, rows).format(format);
  }
}
