package dev.skew.system.postgres.tools;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.WalSender;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.world.topology.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a member's Patroni reports about itself. */
record MemberStatus(Site site, NodeId node, Patroni patroni) {
  private static final Pattern SIZE = Pattern.compile("(\\d{1,12}) *(?:([kMGT]?)B)?");

  /** The body of {@code GET /patroni} and of the health checks. */
  Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    Optional<Postgres> server = site.postgres(node);
    json.put("state", state());
    server.ifPresentOrElse(
        running -> describe(running, json), () -> json.put("role", patroni.role()));
    json.put("cluster_unlocked", patroni.cluster().leader().isEmpty());
    json.put("failsafe_mode_is_active", patroni.isFailsafeActive());
    json.put("dcs_last_seen", patroni.dcsLastSeenWallNanos() / SimTime.SECOND);
    site.deployment()
        .servers()
        .data(node)
        .ifPresent(data -> json.put("database_system_identifier", Long.toString(data.systemId())));
    json.put("pending_restart", isRestartPending());
    json.put(
        "patroni",
        new TreeMap<>(Map.of("version", patroni.version(), "scope", ClusterState.SCOPE))
            .descendingMap());
    json.put("pause", patroni.config().isPaused());
    json.values().removeIf(Boolean.FALSE::equals);
    return json;
  }

  private void describe(Postgres server, Map<String, Object> json) {
    Map<String, Object> xlog = new LinkedHashMap<>();
    if (server.isInRecovery()) {
      long replayedNanos = server.replay().lastCommitNanos();
      xlog.put("received_location", server.data().wal().flushLsn());
      xlog.put("replayed_location", server.data().replayed().lsn());
      xlog.put(
          "replayed_timestamp",
          replayedNanos == 0 ? YamlData.Null.VALUE : timestamp(replayedNanos));
      xlog.put("paused", server.replay().isPaused());
    } else {
      xlog.put("location", server.data().wal().endLsn());
    }
    json.put("postmaster_start_time", timestamp(server.startedNanos()));
    json.put("role", server.isInRecovery() ? "replica" : "master");
    json.put("server_version", Postgres.VERSION_NUMBER);
    json.put("xlog", xlog);
    json.put("sync_standby", isSynchronous());
    json.put("timeline", server.data().wal().timeline().id());
    if (!server.senders().all().isEmpty()) {
      json.put(
          "replication",
          server.senders().all().stream().map(each -> stream(server, each)).toList());
    }
  }

  private static Map<String, Object> stream(Postgres server, WalSender sender) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("usename", Role.REPLICATOR.label());
    json.put("application_name", sender.standby().name());
    json.put("client_addr", Hosts.address(sender.standby()));
    json.put("state", sender.isStreaming() ? "streaming" : "catchup");
    json.put("sync_state", server.senders().syncState(sender));
    json.put("sync_priority", server.parameters().standbyNames().priority(sender.standby().name()));
    return json;
  }

  /**
   * Whether a health check passes. Patroni matches parts of the path, and fails unknown ones.
   *
   * @param query may limit the lag, or require a tag, which no member has
   */
  boolean passes(String path, Map<String, List<String>> query) {
    boolean isUntagged = query.keySet().stream().noneMatch(key -> key.startsWith("tag_"));
    boolean isReplica =
        isUntagged && isReplicaWithin(query.getOrDefault("lag", List.of("")).get(0));
    boolean servesReads = isReplica || (isUntagged && patroni.isLeader());
    if (path.matches("/|.*(leader|master|primary|read-write).*")) {
      return patroni.isLeader() && !path.matches(".*standby[-_]leader.*");
    }
    if (path.contains("replica")) {
      return isReplica;
    }
    if (path.contains("read-only") && !path.contains("sync")) {
      return servesReads;
    }
    return switch (path) {
      case "/sync", "/synchronous" -> isReplica && isSynchronous();
      case "/async", "/asynchronous" -> isReplica && !isSynchronous();
      case "/read-only-sync", "/read-only-synchronous" ->
          servesReads && (patroni.isLeader() || isSynchronous());
      default -> path.contains("health") && isUntagged && state().equals("running");
    };
  }

  /** Whether its loop has run recently. */
  boolean isLive() {
    boolean isPrimary = site.postgres(node).filter(each -> !each.isInRecovery()).isPresent();
    long limitNanos =
        patroni.config().loopWaitNanos() + patroni.config().ttlNanos() * (isPrimary ? 1 : 2);
    return patroni.config().isPaused()
        || site.hosts().premises().dateNanos(node) - patroni.lastRunWallNanos() < limitNanos;
  }

  boolean isReady() {
    return patroni.isLeader() || patroni.state().equals("running");
  }

  boolean isRestartPending() {
    return site.postgres(node)
        .filter(each -> !each.parameters().pendingRestart().isEmpty())
        .isPresent();
  }

  private String state() {
    return patroni.state().equals("running") && site.postgres(node).isEmpty()
        ? "unknown"
        : patroni.state();
  }

  /** The lag is measured from the position that the leader last published. */
  private boolean isReplicaWithin(String maxLag) {
    Matcher size = SIZE.matcher(maxLag);
    double maxBytes =
        size.matches()
            ? Math.scalb(
                Double.parseDouble(size.group(1)),
                10 * " kMGT".indexOf(Objects.requireNonNullElse(size.group(2), "")))
            : Double.POSITIVE_INFINITY;
    return state().equals("running")
        && site.postgres(node)
            .filter(Postgres::isInRecovery)
            .filter(
                each ->
                    (double) (patroni.cluster().leaderLsn() - each.data().replayed().lsn())
                        <= maxBytes)
            .isPresent();
  }

  private boolean isSynchronous() {
    return patroni.config().isSynchronous()
        && patroni.cluster().syncStandbys().contains(node.name());
  }

  private static String timestamp(long wallNanos) {
    return Dates.format(wallNanos, "%F %T.%6N%:z");
  }
}
