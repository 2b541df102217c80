package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.node.EtcdServer;
import dev.skew.world.node.MysqlServer;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.ServiceServer;
import dev.skew.world.node.StoreServer;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.service.CallCounters;
import dev.skew.world.service.Dependency;
import dev.skew.world.service.EdgeName;
import dev.skew.world.service.ServiceNode;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import dev.skew.world.workload.ClientCounters;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * The names that runbooks query and no real exporter has: what a company would have to export
 * itself, or record by rule. Without it the alerts that are written on them never fire, which is
 * how such alerts are found out in life.
 */
public final class InHouseExporter implements Exporter {

  static final Metric LAG =
      Metric.gauge(
          "mysql_slave_lag_seconds",
          "Seconds_Behind_Source. Absent while the SQL thread is stopped; 0 during a partition.");

  static final Metric CONFLICTS =
      Metric.counter(
          "conflicts_total",
          "Total number of conflicts detected by the node. Each added sibling counts as one.");
  static final Metric CONFLICTS_RESOLVED =
      Metric.counter(
          "conflicts_resolved_total", "Total number of conflicts resolved, by resolver.");
  static final Metric CONFLICTS_MANUAL =
      Metric.counter(
          "conflicts_manual_total", "Total number of conflicts queued for a manual merge.");
  static final Metric QUORUM_WRITES =
      Metric.counter(
          "quorum_writes_total", "Total number of writes coordinated by the node, by result.");
  static final Metric COMMIT_WAIT =
      Metric.counter(
          "commit_wait_seconds_total", "Total time writes spent waiting out clock uncertainty.");
  static final Metric QUARANTINED =
      Metric.gauge("quarantined_node", "1 for each member that the node knows to be quarantined.");
  static final Metric APP_INFO =
      Metric.gauge("app_info", "Running application version, as a label. Always 1.");

  static final Metric BACKLOG =
      Metric.gauge(
          "conflict_backlog", "Number of unresolved conflicts that the node is responsible for.");
  static final Metric DOWN_MEMBERS =
      Metric.gauge(
          "store_down_members", "Number of peers that the node has marked down or quarantined.");
  static final Metric STORE_LAG =
      Metric.gauge(
          "store_replication_lag_seconds",
          "Age of the oldest write from this node that a replica has not acknowledged.");
  static final Metric EVENTS =
      Metric.gauge(
          "vector_clock_counter",
          "Vector clock counter of a member, as recorded in the node's rows.");
  static final Metric HYBRID_AHEAD =
      Metric.gauge(
          "hlc_ahead_seconds",
          "Time by which peer timestamps have pushed the hybrid logical clock past the"
              + " wall clock.");
  static final Metric UNCOMMITTED =
      Metric.gauge(
          "raft_uncommitted_entries", "Number of uncommitted entries in the member's log.");

  static final Metric REQUESTS =
      Metric.counter(
          "requests_total",
          "Total number of requests per layer, split into first attempts and retries.");
  static final Metric DURATION =
      Metric.histogram(
          "http_request_duration_seconds", "Request latency as measured by the caller.");
  static final Metric TIMEOUT =
      Metric.gauge("request_timeout_seconds", "Configured timeout per attempt.");
  static final Metric TIMEOUTS =
      Metric.counter("request_timeouts_total", "Total number of attempts that timed out.");
  static final Metric SENT =
      Metric.counter("messages_sent_total", "Total number of requests sent.");
  static final Metric RECEIVED =
      Metric.counter(
          "messages_received_total", "Total number of responses received, including late ones.");

  private static final double NANOS = 1e9;

  private static final Labels BY_POLICY = Labels.of("by", "policy");
  private static final Labels BY_WRITER = Labels.of("by", "writer");
  private static final Labels BY_OPERATOR = Labels.of("by", "operator");
  private static final Labels OK = Labels.of("result", "ok");
  private static final Labels REFUSED = Labels.of("result", "refused");
  private static final Labels TIMED_OUT = Labels.of("result", "timeout");

  private final Consumer<Page> content;

  private InHouseExporter(Consumer<Page> content) {
    this.content = content;
  }

  /** What the process on a machine adds to its exporter's page. */
  public static InHouseExporter ofProcess(NodeHandle handle, MachineClock clock) {
    StorePage store = new StorePage();
    ServicePage service = new ServicePage();
    return new InHouseExporter(
        page -> {
          if (handle.process() instanceof MysqlServer server) {
            collectLag(page, server.node().status(clock.virtualNanos()));
          } else if (handle.process() instanceof EtcdServer server) {
            page.count(UNCOMMITTED, server.state().lastIndex() - server.state().commit());
          } else if (handle.process() instanceof StoreServer server) {
            store.collect(page, server.node(), clock);
          } else if (handle.process() instanceof ServiceServer server) {
            service.collect(page, server.node());
          }
        });
  }

  /**
   * What a client process adds to its exporter's page.
   *
   * @param service the client's name
   * @param destination what it asks, as {@code etcd} or the name of a service
   */
  public static InHouseExporter ofClient(
      ClientCounters counters, String service, String destination) {
    Labels path = Labels.of("service", service, "destination", destination);
    Labels first = Labels.of("layer", "client", "retry", "false");
    Labels again = first.with("retry", "true");
    return new InHouseExporter(
        page -> {
          page.count(REQUESTS, first, counters.firstAttempts());
          page.count(REQUESTS, again, counters.retries());
          page.histogram(DURATION, path, counters.answered());
          if (counters.timeoutNanos() > 0) {
            page.value(TIMEOUT, path, counters.timeoutNanos() / NANOS);
          }
          page.count(SENT, path, counters.firstAttempts() + counters.retries());
          page.count(RECEIVED, path, counters.replies());
          page.count(TIMEOUTS, path, Arrays.stream(counters.timedOut().counts()).sum());
        });
  }

  @Override
  public void collect(MetricSink sink) {
    content.accept(new Page(sink));
  }

  private static void collectLag(Page page, ReplicaStatus status) {
    if (status.secondsBehindSource() != null) {
      page.count(LAG, status.secondsBehindSource());
    }
  }

  private static final class StorePage {

    private final LabelsOnce<Version> versions =
        new LabelsOnce<>(version -> Labels.of("app_version", version.toString()));
    private final LabelsOnce<NodeId> members =
        new LabelsOnce<>(member -> Labels.of("node", member.name()));
    private final LabelsOnce<NodeId> sources =
        new LabelsOnce<>(member -> Labels.of("member", member.name()));

    void collect(Page page, StoreNode node, MachineClock clock) {
      StoreCounters counters = node.counters();
      page.count(CONFLICTS, counters.get(Counter.CONFLICTS_DETECTED));
      page.count(CONFLICTS_RESOLVED, BY_POLICY, counters.get(Counter.CONFLICTS_MERGED_BY_POLICY));
      page.count(CONFLICTS_RESOLVED, BY_WRITER, counters.get(Counter.CONFLICTS_MERGED_BY_WRITER));
      page.count(
          CONFLICTS_RESOLVED, BY_OPERATOR, counters.get(Counter.CONFLICTS_MERGED_BY_OPERATOR));
      page.count(CONFLICTS_MANUAL, counters.get(Counter.CONFLICTS_QUEUED));
      page.count(QUORUM_WRITES, OK, counters.get(Counter.WRITES_OK));
      page.count(QUORUM_WRITES, REFUSED, counters.get(Counter.WRITES_FAILED));
      page.count(QUORUM_WRITES, TIMED_OUT, counters.get(Counter.WRITES_TIMED_OUT));
      page.value(COMMIT_WAIT, counters.get(Counter.COMMIT_WAIT_NANOS) / NANOS);
      page.flag(APP_INFO, versions.of(node.revision().version()), true);
      page.count(BACKLOG, node.openConflicts().size());
      page.count(DOWN_MEMBERS, node.suspects().size());
      page.value(STORE_LAG, node.replicationLagNanos(clock.virtualNanos()) / NANOS);
      long aheadNanos = node.hybridTime().wallNanos() - clock.wallNanos();
      page.value(HYBRID_AHEAD, Math.max(0, aheadNanos) / NANOS);
      node.knownEvents().forEach((member, count) -> page.count(EVENTS, sources.of(member), count));
      for (NodeId out : node.quarantined()) {
        page.flag(QUARANTINED, members.of(out), true);
      }
    }
  }

  private static final class ServicePage {

    private final LabelsOnce<String> first =
        new LabelsOnce<>(service -> Labels.of("layer", service, "retry", "false"));
    private final LabelsOnce<String> again =
        new LabelsOnce<>(service -> Labels.of("layer", service, "retry", "true"));
    private final LabelsOnce<EdgeName> paths =
        new LabelsOnce<>(path -> Labels.of("service", path.from(), "destination", path.to()));

    void collect(Page page, ServiceNode node) {
      page.count(REQUESTS, first.of(node.service()), node.counters().firstAttempts());
      page.count(REQUESTS, again.of(node.service()), node.counters().retries());
      for (Dependency dependency : node.dependencies()) {
        CallCounters counters = dependency.counters();
        Labels path = paths.of(dependency.settings().name());
        page.histogram(DURATION, path, counters.durations());
        page.value(TIMEOUT, path, dependency.settings().timeoutNanos() / NANOS);
        page.count(SENT, path, counters.get(CallCounters.Counter.ATTEMPTS));
        page.count(RECEIVED, path, counters.get(CallCounters.Counter.REPLIES));
        page.count(TIMEOUTS, path, counters.get(CallCounters.Counter.TIMED_OUT));
      }
    }
  }
}
