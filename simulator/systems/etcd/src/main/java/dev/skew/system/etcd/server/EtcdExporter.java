package dev.skew.system.etcd.server;

import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.exporter.ProcessMetrics;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.WalDisk;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The metrics endpoint of an etcd member (3.4 to 3.6). As in etcd, peers are labeled by member ID,
 * some label names are capitalized, and a failure has no series until it first occurs.
 */
public final class EtcdExporter implements Exporter {

  private static final Metric HAS_LEADER =
      Metric.gauge("etcd_server_has_leader", "Whether the member has a leader (1) or not (0).");
  private static final Metric IS_LEADER =
      Metric.gauge(
          "etcd_server_is_leader",
          "Whether the member considers itself the leader (1) or not (0).");
  private static final Metric LEADER_CHANGES =
      Metric.counter(
          "etcd_server_leader_changes_seen_total",
          "Total number of leader changes seen by the member.");
  private static final Metric COMMITTED =
      Metric.gauge("etcd_server_proposals_committed_total", "Index of the last committed entry.");
  private static final Metric APPLIED =
      Metric.gauge("etcd_server_proposals_applied_total", "Index of the last applied entry.");
  private static final Metric PENDING =
      Metric.gauge("etcd_server_proposals_pending", "Number of proposals waiting to be applied.");
  private static final Metric FAILED =
      Metric.counter("etcd_server_proposals_failed_total", "Total number of failed proposals.");
  private static final Metric HEARTBEAT_FAILURES =
      Metric.counter(
          "etcd_server_heartbeat_send_failures_total",
          "Total number of leader heartbeats sent late because of a slow disk or CPU.");
  private static final Metric VERSION =
      Metric.gauge("etcd_server_version", "Server version, as a label. Always 1.");
  private static final Metric ID =
      Metric.gauge("etcd_server_id", "Member ID, as a label. Always 1.");
  private static final Metric ROUND_TRIP =
      Metric.histogram(
          "etcd_network_peer_round_trip_time_seconds",
          "Round-trip time to a peer, probed every 30 seconds.");
  private static final Metric SENT_FAILURES =
      Metric.counter(
          "etcd_network_peer_sent_failures_total", "Total number of failed sends to a peer.");
  private static final Metric SENT_BYTES =
      Metric.counter("etcd_network_peer_sent_bytes_total", "Total number of bytes sent to a peer.");
  private static final Metric RECEIVED_BYTES =
      Metric.counter(
          "etcd_network_peer_received_bytes_total", "Total number of bytes received from a peer.");
  private static final Metric ACTIVE_PEERS =
      Metric.gauge("etcd_network_active_peers", "Whether a peer is connected.");
  private static final Metric DISCONNECTED =
      Metric.counter(
          "etcd_network_disconnected_peers_total", "Total number of disconnections from a peer.");
  private static final Metric FSYNC =
      Metric.histogram(
          "etcd_disk_wal_fsync_duration_seconds", "Latency of write-ahead log fsync calls.");
  private static final Metric DB_SIZE =
      Metric.gauge("etcd_mvcc_db_total_size_in_bytes", "Size of the database on disk.");
  private static final Metric DB_IN_USE =
      Metric.gauge(
          "etcd_mvcc_db_total_size_in_use_in_bytes", "Size of the database logically in use.");
  private static final Metric CLUSTER_VERSION =
      Metric.gauge(
          "etcd_cluster_version", "Lowest minor version among the members, as a label. Always 1.");
  private static final Metric IS_LEARNER =
      Metric.gauge("etcd_server_is_learner", "Whether the member is a learner (1) or not (0).");
  private static final Metric READS_FAILED =
      Metric.counter(
          "etcd_server_read_indexes_failed_total",
          "Total number of read index requests that a leader change aborted.");
  private static final Metric READS_SLOW =
      Metric.counter(
          "etcd_server_slow_read_indexes_total",
          "Total number of read index requests that timed out.");

  private final NodeId node;
  private final NodeHandle handle;
  private final WalDisk<?> disk;
  private final ProcessMetrics process;
  private final LabelsCache<Version> versions =
      new LabelsCache<>(version -> Labels.of("server_version", version.toString().substring(1)));
  private final LabelsCache<Integer> clusterVersions =
      new LabelsCache<>(minor -> Labels.of("cluster_version", "3." + minor));
  private final LabelsCache<Integer> ids;
  private final Map<Pair, PeerLabels> peers = new HashMap<>(); // never iterated

  /** Member IDs change when a node is removed and added again. */
  private record Pair(int ownGeneration, NodeId peer, int peerGeneration) {}

  private record PeerLabels(Labels to, Labels from, Labels pair) {}

  public EtcdExporter(NodeId node, NodeHandle handle, WalDisk<?> disk, MachineClock clock) {
    this.node = node;
    this.handle = handle;
    this.disk = disk;
    this.process = new ProcessMetrics(handle, clock);
    this.ids =
        new LabelsCache<>(generation -> Labels.of("server_id", MemberId.of(node, generation)));
  }

  @Override
  public void collect(MetricSink sink) {
    if (handle.process() instanceof EtcdServer server) {
      MetricWriter page = new MetricWriter(sink);
      process.collect(page);
      collectServer(page, server);
      collectPeers(page, server);
      page.histogram(FSYNC, Labels.EMPTY, disk.syncs());
      GrpcMetrics.collect(page, server.calls(), server.options().isDetailed());
      if (!server.options().raftOnly()) {
        BackendMetrics.collect(page, server);
      }
    }
  }

  private void collectServer(MetricWriter page, EtcdServer server) {
    EtcdCounters counters = server.counters();
    page.flag(HAS_LEADER, server.state().hasLeader());
    page.flag(IS_LEADER, server.state().isLeader());
    page.count(LEADER_CHANGES, counters.leaderChanges);
    page.count(COMMITTED, server.state().commit());
    page.count(APPLIED, server.appliedIndex());
    page.count(PENDING, server.pendingProposals());
    page.count(FAILED, counters.proposalsFailed);
    page.count(HEARTBEAT_FAILURES, counters.heartbeatSendFailures);
    page.count(READS_FAILED, counters.readIndexesFailed);
    page.count(READS_SLOW, counters.readIndexesSlow);
    page.flag(IS_LEARNER, server.state().configuration().learners().contains(node));
    page.flag(VERSION, versions.of(server.options().version()), true);
    page.flag(ID, ids.of(server.generation(node)), true);
    page.count(DB_SIZE, server.backend().sizeBytes());
    page.count(DB_IN_USE, server.backend().inUseBytes());
    Map<NodeId, Version> published = server.store().roster().published();
    server.state().configuration().members().stream()
        .map(published::get)
        .filter(Objects::nonNull)
        .mapToInt(Version::minor)
        .min()
        .ifPresent(minor -> page.flag(CLUSTER_VERSION, clusterVersions.of(minor), true));
  }

  private void collectPeers(MetricWriter page, EtcdServer server) {
    EtcdCounters counters = server.counters();
    List<NodeId> connected = server.connectedPeers();
    for (EtcdCounters.Peer peer : counters.peers()) {
      if (!server.options().raftOnly() && !server.state().configuration().contains(peer.node())) {
        continue;
      }
      Pair pair = new Pair(server.generation(node), peer.node(), server.generation(peer.node()));
      PeerLabels labels = peers.computeIfAbsent(pair, this::labelsOf);
      page.histogram(ROUND_TRIP, labels.to, peer.roundTrips());
      page.countIfAny(SENT_FAILURES, labels.to, peer.sentFailures);
      page.countIfAny(SENT_BYTES, labels.to, counters.sentBytes(peer));
      page.countIfAny(RECEIVED_BYTES, labels.from, counters.receivedBytes(peer));
      page.countIfAny(DISCONNECTED, labels.pair, peer.disconnects);
      boolean isConnected = connected.contains(peer.node());
      if (isConnected || peer.disconnects > 0) {
        page.flag(ACTIVE_PEERS, labels.pair, isConnected);
      }
    }
    for (EtcdCounters.Peer peer : counters.removedPeers()) {
      Pair pair = new Pair(server.generation(node), peer.node(), peer.generation);
      PeerLabels labels = peers.computeIfAbsent(pair, this::labelsOf);
      page.countIfAny(SENT_FAILURES, labels.to, peer.sentFailures);
      page.count(DISCONNECTED, labels.pair, peer.disconnects);
      page.flag(ACTIVE_PEERS, labels.pair, false);
    }
  }

  /** The series about other members that a node exports only after a failure. */
  public static List<Labels> peerSeries(List<Topology.Node> members, String node) {
    List<Labels> series = new ArrayList<>();
    String self =
        members.stream()
            .map(Topology.Node::id)
            .filter(id -> id.name().equals(node))
            .map(MemberId::of)
            .findFirst()
            .orElse("");
    for (Topology.Node member : members) {
      String peer = MemberId.of(member.id());
      if (member.version().major() == 3 && member.version().minor() >= 6) {
        series.add(BackendMetrics.alarm(peer).with(Labels.NAME, BackendMetrics.ALARMS.name()));
      }
      if (!peer.equals(self)) {
        // Followers exchange messages only during an election.
        series.add(Labels.of(Labels.NAME, SENT_BYTES.name(), "To", peer));
        series.add(Labels.of(Labels.NAME, RECEIVED_BYTES.name(), "From", peer));
        series.add(Labels.of(Labels.NAME, SENT_FAILURES.name(), "To", peer));
        series.add(Labels.of(Labels.NAME, DISCONNECTED.name(), "Local", self, "Remote", peer));
      }
    }
    return series;
  }

  private PeerLabels labelsOf(Pair pair) {
    String self = MemberId.of(node, pair.ownGeneration());
    String other = MemberId.of(pair.peer(), pair.peerGeneration());
    return new PeerLabels(
        Labels.of("To", other),
        Labels.of("From", other),
        Labels.of("Local", self, "Remote", other));
  }
}
