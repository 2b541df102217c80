package dev.skew.system.store;

import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The in-house metrics of a store node. */
final class StoreInHouseMetrics {

  static final Metric CONFLICTS =
      Metric.counter(
          "conflicts_total",
          "Total number of conflicts detected by the node. Each added sibling counts as one.");
  static final Metric CONFLICTS_OPENED =
      Metric.counter(
          "conflicts_opened_total",
          "Total number of conflicts that have entered the backlog of the process: new or"
              + " taken-over.");
  static final Metric CONFLICTS_CLOSED =
      Metric.counter(
          "conflicts_closed_total",
          "Total number of conflicts that have left the backlog of the process: auto-resolved,"
              + " operator or handed-over.");
  static final Metric CONFLICTS_OPEN =
      Metric.gauge("conflicts_open", "Number of conflicts in the backlog of the process.");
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
  static final Metric ACCUSATIONS =
      Metric.counter(
          "store_accusations_total",
          "Total number of false responses that the node has detected, by sender.");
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
  static final Metric VIOLATIONS =
      Metric.counter(
          "causality_violations_total",
          "Total number of writes acknowledged by the node that are dated before a write that their"
              + " session had made or read.");
  static final Metric VIOLATION_SECONDS =
      Metric.counter(
          "causality_violation_seconds_total",
          "Total time by which those writes are dated too early.");
  static final Metric MEMBER_INFO =
      Metric.gauge("store_member_info", "Name of the node in its ring, as a label. Always 1.");
  static final Metric RING_MEMBERS =
      Metric.gauge("store_ring_members", "Number of nodes in the ring, whether up or down.");
  static final Metric PEER_DOWN =
      Metric.gauge(
          "store_peer_down",
          "1 for each peer that the node has marked down and that is not quarantined.");

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double MILLIS_PER_SECOND = 1e3;
  private static final Labels BY_POLICY = Labels.of("by", "policy");
  private static final Labels BY_WRITER = Labels.of("by", "writer");
  private static final Labels BY_OPERATOR = Labels.of("by", "operator");
  private static final Labels OK = Labels.of("result", "ok");
  private static final Labels REFUSED = Labels.of("result", "refused");
  private static final Labels TIMED_OUT = Labels.of("result", "timeout");

  private final LabelsCache<Version> versions =
      new LabelsCache<>(version -> Labels.of("app_version", version.toString()));
  private final LabelsCache<NodeId> members =
      new LabelsCache<>(member -> Labels.of("node", member.name()));
  private final LabelsCache<NodeId> sources =
      new LabelsCache<>(member -> Labels.of("member", member.name()));

  private final Predicate<NodeId> isMember;

  StoreInHouseMetrics(Predicate<NodeId> isMember) {
    this.isMember = isMember;
  }

  /** The series about a member that a node exports only after a failure. */
  static Stream<Labels> failureSeries(Model model, String self, String member) {
    Stream<Labels> ofLies =
        Stream.of(QUARANTINED, ACCUSATIONS)
            .map(metric -> Labels.of(Labels.NAME, metric.name(), "node", member));
    Labels down = Labels.of(Labels.NAME, PEER_DOWN.name(), "member", self, "peer", member);
    if (!ModelFeature.CAUSALITY_AND_PEER_METRICS.isIn(model)) {
      return ofLies;
    }
    return Stream.concat(
        ofLies, member.equals(self) ? RecentViolations.failureSeries() : Stream.of(down));
  }

  void collect(MetricWriter page, StoreNode node, MachineClock clock) {
    StoreCounters counters = node.counters();
    page.count(CONFLICTS, counters.get(Counter.CONFLICTS_DETECTED));
    page.count(CONFLICTS_RESOLVED, BY_POLICY, counters.get(Counter.CONFLICTS_MERGED_BY_POLICY));
    page.count(CONFLICTS_RESOLVED, BY_WRITER, counters.get(Counter.CONFLICTS_MERGED_BY_WRITER));
    page.count(CONFLICTS_RESOLVED, BY_OPERATOR, counters.get(Counter.CONFLICTS_MERGED_BY_OPERATOR));
    page.count(CONFLICTS_MANUAL, counters.get(Counter.CONFLICTS_QUEUED));
    page.count(QUORUM_WRITES, OK, counters.get(Counter.WRITES_OK));
    page.count(QUORUM_WRITES, REFUSED, counters.get(Counter.WRITES_FAILED));
    page.count(QUORUM_WRITES, TIMED_OUT, counters.get(Counter.WRITES_TIMED_OUT));
    page.value(COMMIT_WAIT, counters.get(Counter.COMMIT_WAIT_NANOS) / NANOS_PER_SECOND);
    page.flag(APP_INFO, versions.of(node.revision().version()), true);
    page.count(BACKLOG, node.openConflicts().size());
    page.count(DOWN_MEMBERS, node.suspects().stream().filter(isMember).count());
    page.value(STORE_LAG, node.replicationLagNanos(clock.virtualNanos()) / NANOS_PER_SECOND);
    long aheadNanos = node.hybridTime().wallNanos() - clock.wallNanos();
    page.value(HYBRID_AHEAD, Math.max(0, aheadNanos) / NANOS_PER_SECOND);
    node.knownEvents().forEach((member, count) -> page.count(EVENTS, sources.of(member), count));
    node.accusations()
        .forEach((member, count) -> page.count(ACCUSATIONS, members.of(member), count));
    node.quarantined().stream()
        .filter(isMember)
        .forEach(member -> page.flag(QUARANTINED, members.of(member), true));
  }

  /**
   * Each process has its own series. PromQL can only estimate an increase across a reset, and a
   * shared gauge would lose the last backlog of a process that has ended.
   */
  void collectBacklog(MetricWriter page, StoreNode node, int incarnation) {
    StoreCounters counters = node.counters();
    Labels process = Labels.of("incarnation", Integer.toString(incarnation));
    Function<String, Labels> reason = name -> process.with("reason", name);
    long autoResolved =
        counters.get(Counter.CONFLICTS_MERGED_BY_POLICY)
            + counters.get(Counter.CONFLICTS_MERGED_BY_WRITER);
    page.count(CONFLICTS_OPENED, reason.apply("new"), counters.get(Counter.CONFLICTS_OPENED));
    page.count(
        CONFLICTS_OPENED, reason.apply("taken-over"), counters.get(Counter.CONFLICTS_TAKEN_OVER));
    page.count(CONFLICTS_CLOSED, reason.apply("auto-resolved"), autoResolved);
    page.count(
        CONFLICTS_CLOSED,
        reason.apply("operator"),
        counters.get(Counter.CONFLICTS_MERGED_BY_OPERATOR));
    page.count(
        CONFLICTS_CLOSED, reason.apply("handed-over"), counters.get(Counter.CONFLICTS_HANDED_OVER));
    page.count(CONFLICTS_OPEN, process, node.openConflicts().size());
  }

  void collectOrder(MetricWriter page, StoreCounters counters) {
    page.count(VIOLATIONS, counters.get(Counter.CAUSALITY_VIOLATIONS));
    page.value(
        VIOLATION_SECONDS, counters.get(Counter.CAUSALITY_VIOLATION_MILLIS) / MILLIS_PER_SECOND);
  }

  /** A node ignores quarantined peers, so it cannot tell whether it reaches them. */
  void collectPeers(MetricWriter page, NodeId self, StoreNode node, int ringSize) {
    if (!isMember.test(self)) {
      return;
    }
    Labels own = sources.of(self);
    page.flag(MEMBER_INFO, own, true);
    page.count(RING_MEMBERS, ringSize);
    node.suspects().stream()
        .filter(peer -> isMember.test(peer) && !node.quarantined().contains(peer))
        .forEach(peer -> page.flag(PEER_DOWN, own.with("peer", peer.name()), true));
  }
}
