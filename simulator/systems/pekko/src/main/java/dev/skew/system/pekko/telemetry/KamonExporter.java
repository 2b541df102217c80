package dev.skew.system.pekko.telemetry;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Member.Status;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.process.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Exports a node's view under the names of Kamon's {@code ClusterInstrumentation} and {@code
 * PekkoClusterShardingMetrics}. Kamon renews its page once per tick; this one is always current.
 */
public final class KamonExporter implements Exporter {

  /** The states that Kamon counts. It numbers them from 1 in this order, and any other as 0. */
  private static final List<Status> STATES =
      List.of(
          Status.JOINING,
          Status.WEAKLY_UP,
          Status.UP,
          Status.LEAVING,
          Status.EXITING,
          Status.DOWN,
          Status.REMOVED);

  private static final List<Metric> IN_STATE = STATES.stream().map(KamonExporter::countOf).toList();
  private static final Metric TOTAL =
      Metric.gauge("pekko_cluster_members_total_count", "Members that have not been removed.");
  private static final Metric UNREACHABLE =
      Metric.gauge("pekko_cluster_members_unreachable_count", "Members that are unreachable.");
  private static final Metric STATUS =
      Metric.gauge(
          "pekko_cluster_members_status", "State of another member, from 1 (joining) to 7.");
  private static final Metric REACHABILITY =
      Metric.gauge(
          "pekko_cluster_members_reachability", "1 if another member is unreachable, otherwise 0.");
  private static final List<Metric> SHARDS = hosted("shards");
  private static final List<Metric> ENTITIES = hosted("entities");

  private static final String SYSTEM_NAME = "pekko_system_name";

  private final String systemName;
  private final Supplier<Optional<NodeView>> node;

  /**
   * @param node empty while the node runs no Pekko Cluster
   */
  public KamonExporter(String systemName, Supplier<Optional<NodeView>> node) {
    this.systemName = systemName;
    this.node = node;
  }

  /** One series of each metric, with the labels that a node of an actor system gives it. */
  public static List<Labels> exampleSeries(String systemName, String peer, String entityType) {
    Labels system = Labels.of(SYSTEM_NAME, systemName);
    List<Labels> series = new ArrayList<>();
    Stream.concat(IN_STATE.stream(), Stream.of(TOTAL, UNREACHABLE))
        .forEach(metric -> series.add(system.with(Labels.NAME, metric.name())));
    Stream.of(STATUS, REACHABILITY)
        .forEach(metric -> series.add(ofMember(systemName, peer).with(Labels.NAME, metric.name())));
    Stream.concat(SHARDS.stream(), ENTITIES.stream())
        .forEach(
            metric ->
                series.add(ofRegion(systemName, entityType).with(Labels.NAME, metric.name())));
    return series;
  }

  @Override
  public void collect(MetricSink sink) {
    node.get()
        .ifPresent(
            view -> {
              MetricWriter page = new MetricWriter(sink);
              collectCounts(page, view.membership().members());
              collectPeers(page, view.membership());
              collectRegions(page, view);
            });
  }

  private void collectCounts(MetricWriter page, List<Member> members) {
    Labels system = Labels.of(SYSTEM_NAME, systemName);
    for (int i = 0; i < STATES.size(); i++) {
      page.count(IN_STATE.get(i), system, countIn(STATES.get(i), members));
    }
    page.count(TOTAL, system, members.size() - countIn(Status.REMOVED, members));
    page.count(UNREACHABLE, system, members.stream().filter(each -> !each.isReachable()).count());
  }

  private static long countIn(Status status, List<Member> members) {
    return members.stream().filter(member -> member.status() == status).count();
  }

  /** Kamon lists the members that a node sends heartbeats to: by default all, up to nine. */
  private void collectPeers(MetricWriter page, Membership view) {
    SortedMap<String, Member> peers = new TreeMap<>();
    view.members().stream()
        .filter(member -> member.uid() != view.selfUid())
        .forEach(member -> peers.put(member.node(), member));
    peers.forEach(
        (name, peer) -> {
          Labels labels = ofMember(systemName, name);
          page.count(STATUS, labels, STATES.indexOf(peer.status()) + 1L);
          page.flag(REACHABILITY, labels, !peer.isReachable());
        });
  }

  private void collectRegions(MetricWriter page, NodeView view) {
    SortedMap<String, Long> entities = countByType(view.entities());
    countByType(view.shards())
        .forEach(
            (type, shards) -> {
              Labels region = ofRegion(systemName, type);
              SHARDS.forEach(metric -> page.count(metric, region, shards));
              ENTITIES.forEach(
                  metric -> page.count(metric, region, entities.getOrDefault(type, 0L)));
            });
  }

  private static SortedMap<String, Long> countByType(List<String> names) {
    SortedMap<String, Long> counts = new TreeMap<>();
    names.forEach(name -> counts.merge(name.substring(0, name.indexOf('/')), 1L, Long::sum));
    return counts;
  }

  private static Labels ofMember(String systemName, String node) {
    String address = "pekko://%s@%s:%d".formatted(systemName, node, NodeSpec.PORT);
    return Labels.of(SYSTEM_NAME, systemName).with("member", address);
  }

  private static Labels ofRegion(String systemName, String type) {
    return Labels.of("system", systemName).with("type", type);
  }

  private static Metric countOf(Status status) {
    String state = status.name().toLowerCase(Locale.ROOT);
    return Metric.gauge(
        "pekko_cluster_members_" + state + "_count",
        "Members that are " + state.replace('_', ' ') + ".");
  }

  /** The gauges that {@code kamon.prometheus.gauges.metrics} makes of a range sampler. */
  private static List<Metric> hosted(String what) {
    return Stream.of("min", "max", "avg")
        .map(
            statistic ->
                Metric.gauge(
                    "pekko_cluster_sharding_region_hosted_" + what + "_" + statistic,
                    "Number of " + what + " in a shard region."))
        .toList();
  }
}
