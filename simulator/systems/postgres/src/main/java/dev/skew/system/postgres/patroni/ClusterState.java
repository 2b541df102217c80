package dev.skew.system.postgres.patroni;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.world.kv.Coordination;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The keys of the cluster at one time. Values that are not valid JSON count as empty. */
public final class ClusterState {

  public static final String SCOPE = "main";
  public static final String PREFIX = "/service/" + SCOPE + "/";

  static final String LEADER = "leader";
  static final String CONFIG = "config";
  static final String INITIALIZE = "initialize";
  static final String MEMBERS = "members/";
  static final String STATUS = "status";
  static final String FAILOVER = "failover";
  static final String SYNC = "sync";
  static final String FAILSAFE = "failsafe";
  static final String HISTORY = "history";

  static final ClusterState EMPTY = new ClusterState(List.of());

  /** What a member last published about itself. */
  public record Member(String name, JsonNode data) {
    public String role() {
      return data.path("role").asText();
    }

    public String state() {
      return data.path("state").asText();
    }

    /** 0 if it is unknown. */
    public long lsn() {
      return data.path("xlog_location").asLong();
    }

    public boolean isRestartPending() {
      return data.path("pending_restart").asBoolean();
    }

    public boolean isPaused() {
      return data.path("pause").asBoolean();
    }

    boolean mayBeSynchronous() {
      return state().equals("running") && !data.at("/tags/nosync").asBoolean();
    }
  }

  /** A request for a switchover or, without a leader, a failover. Either name can be empty. */
  public record Handover(String leader, String candidate) {}

  private final Map<String, Coordination.Entry> keys = new TreeMap<>();
  private final Map<String, JsonNode> parsed = new HashMap<>(); // never iterated

  /** Takes the keys under {@link #PREFIX}. */
  public ClusterState(List<Coordination.Entry> entries) {
    entries.forEach(each -> keys.put(each.key().substring(PREFIX.length()), each));
  }

  /** The owner of the leader key. */
  public Optional<String> leader() {
    return Optional.of(entry(LEADER).value()).filter(name -> !name.isEmpty());
  }

  /** The members, in the order of their names. */
  public List<Member> members() {
    return keys.keySet().stream()
        .filter(key -> key.startsWith(MEMBERS))
        .map(key -> new Member(key.substring(MEMBERS.length()), json(key)))
        .toList();
  }

  public Optional<Member> member(String name) {
    return members().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  List<String> memberNames() {
    return members().stream().map(Member::name).toList();
  }

  public Optional<DynamicConfig> config() {
    return json(CONFIG) instanceof ObjectNode json && !json.isEmpty()
        ? Optional.of(new DynamicConfig(json))
        : Optional.empty();
  }

  /** The position that the leader last published; 0 if it is unknown. */
  public long leaderLsn() {
    return json(STATUS).path("optime").asLong();
  }

  public Optional<Handover> handover() {
    JsonNode json = json(FAILOVER);
    return json.isEmpty()
        ? Optional.empty()
        : Optional.of(new Handover(json.path("leader").asText(), json.path("member").asText()));
  }

  /** The leader that wrote the key {@code sync}; empty if there is none. */
  public String syncLeader() {
    return json(SYNC).path("leader").asText();
  }

  /** The standbys that have every acknowledged commit. */
  public List<String> syncStandbys() {
    return Stream.of(json(SYNC).path("sync_standby").asText("").split(",", -1))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /** Whether synchronous mode allows a member to become the leader. */
  boolean isInSync(String member) {
    return syncLeader().equals(member) || syncStandbys().contains(member);
  }

  /** The members that the leader must reach in failsafe mode. */
  public List<String> failsafeMembers() {
    return json(FAILSAFE).properties().stream().map(Map.Entry::getKey).toList();
  }

  /** An array with a row for each earlier timeline: ID, end, reason, time and new leader. */
  public JsonNode history() {
    return json(HISTORY).isArray() ? json(HISTORY) : JsonText.mapper().createArrayNode();
  }

  /** A key; one that does not exist has no value and the revision {@link Coordination#ABSENT}. */
  Coordination.Entry entry(String key) {
    Coordination.Entry found = keys.get(key);
    return found != null ? found : new Coordination.Entry(PREFIX + key, "", Coordination.ABSENT, 0);
  }

  private JsonNode json(String key) {
    return parsed.computeIfAbsent(key, absent -> parse(entry(key).value()));
  }

  /** A missing node if the text is not valid JSON. */
  public static JsonNode parse(String text) {
    try {
      return JsonText.mapper().readTree(text);
    } catch (JsonProcessingException e) {
      return JsonText.mapper().missingNode();
    }
  }
}
