package dev.skew.system.store;

import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.store.JmxTimer.Scope;
import dev.skew.world.quorum.StoreActivity;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** Cassandra's beans of client requests, hints, read repair and peers. */
final class CoordinatorBeans {

  /** In a larger cluster, a peer has a series only from its first timeout. */
  private static final int MAX_LISTED_MEMBERS = 16;

  private static final JmxTimer LATENCY =
      JmxTimer.of("cassandra_clientrequest_latency", "client requests");
  private static final Metric TIMEOUTS =
      Metric.untyped("cassandra_clientrequest_timeouts_count", StoreExporter.TIMEOUTS.help());
  private static final Metric UNAVAILABLES =
      Metric.untyped(
          "cassandra_clientrequest_unavailables_count", StoreExporter.UNAVAILABLES.help());
  private static final Metric FAILURES =
      Metric.untyped(
          "cassandra_clientrequest_failures_count",
          "Total number of requests that failed for other reasons.");
  private static final Metric REPAIRED_BLOCKING =
      Metric.untyped(
          "cassandra_readrepair_repairedblocking_count", StoreExporter.REPAIRED_BLOCKING.help());
  private static final Metric REPAIRED_BACKGROUND =
      Metric.untyped(
          "cassandra_readrepair_repairedbackground_count",
          StoreExporter.REPAIRED_BACKGROUND.help());
  private static final Metric HINTS =
      Metric.untyped("cassandra_storage_totalhints_count", StoreExporter.HINTS.help());
  private static final Metric HINTS_SUCCEEDED =
      Metric.untyped(
          "cassandra_hintsservice_hintssucceeded_count", StoreExporter.HINTS_SUCCEEDED.help());
  private static final Metric CLIENTS =
      Metric.gauge("cassandra_client_connectednativeclients", "Number of connected clients.");
  private static final Metric UP =
      Metric.gauge(
          "cassandra_up_endpoint_count",
          "Number of members that the node considers up, including itself.");
  private static final Metric DOWN =
      Metric.gauge(
          "cassandra_down_endpoint_count", "Number of members that the node considers down.");
  private static final Metric TOTAL_TIMEOUTS =
      Metric.untyped(
          "cassandra_connection_totaltimeouts_count",
          "Total number of requests to peers that timed out.");
  private static final Metric PEER_TIMEOUTS =
      Metric.untyped(
          "cassandra_connection_timeouts_count",
          "Total number of requests to a peer that timed out.");

  private static final List<Scope> KINDS =
      List.of(Scope.of("clientrequest", "Read"), Scope.of("clientrequest", "Write"));
  private static final Labels READ = KINDS.get(0).labels();
  private static final Labels WRITE = KINDS.get(1).labels();

  private final NodeId self;
  private final List<NodeId> members;
  private final LabelsCache<NodeId> peers =
      new LabelsCache<>(peer -> Labels.of("connection", peer.name()));

  CoordinatorBeans(NodeId self, List<NodeId> members) {
    this.self = self;
    this.members = members;
  }

  void collect(MetricWriter page, StoreServer server, long nowNanos) {
    StoreCounters counters = server.node().counters();
    StoreActivity activity = server.node().activity();
    LATENCY.collect(
        page, KINDS, List.of(activity.clientReads(), activity.clientWrites()), nowNanos);
    collectErrors(page, counters);
    page.count(REPAIRED_BLOCKING, counters.get(Counter.READ_REPAIRS_BLOCKING));
    page.count(REPAIRED_BACKGROUND, counters.get(Counter.READ_REPAIRS_BACKGROUND));
    page.count(HINTS, counters.get(Counter.HINTS_STORED));
    page.count(HINTS_SUCCEEDED, counters.get(Counter.HINTS_REPLAYED));
    page.count(CLIENTS, server.connectedClients());
    collectPeers(page, server.node());
  }

  private static void collectErrors(MetricWriter page, StoreCounters counters) {
    long readsUnavailable = counters.get(Counter.READS_UNAVAILABLE);
    long writesUnavailable = counters.get(Counter.WRITES_UNAVAILABLE);
    long writesRejected = counters.get(Counter.WRITES_REJECTED);
    page.count(TIMEOUTS, READ, counters.get(Counter.READS_TIMED_OUT));
    page.count(TIMEOUTS, WRITE, counters.get(Counter.WRITES_TIMED_OUT) - writesRejected);
    page.count(UNAVAILABLES, READ, readsUnavailable);
    page.count(UNAVAILABLES, WRITE, writesUnavailable);
    page.count(FAILURES, READ, counters.get(Counter.READS_FAILED) - readsUnavailable);
    page.count(
        FAILURES, WRITE, counters.get(Counter.WRITES_FAILED) - writesUnavailable + writesRejected);
  }

  private void collectPeers(MetricWriter page, StoreNode node) {
    int down = node.suspects().size();
    page.count(UP, members.size() - down);
    page.count(DOWN, down);
    long total = node.counters().get(Counter.PEER_TIMEOUTS);
    page.count(TOTAL_TIMEOUTS, total);
    boolean listsAll = members.size() <= MAX_LISTED_MEMBERS;
    for (int i = 0; (listsAll || total > 0) && i < members.size(); i++) {
      NodeId peer = members.get(i);
      long timeouts = node.activity().timeouts(peer);
      if (timeouts > 0 || (listsAll && !peer.equals(self))) {
        page.count(PEER_TIMEOUTS, peers.of(peer), timeouts);
      }
    }
  }
}
