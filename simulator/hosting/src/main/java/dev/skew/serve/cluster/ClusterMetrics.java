package dev.skew.serve.cluster;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/** Exports this server's view of its cluster, or nothing if it is standalone. */
public record ClusterMetrics(ActorSystem<?> system) implements Exporter {

  private static final Metric JOINED =
      Metric.gauge("skew_cluster_joined", "Whether this server is a cluster member.");
  private static final Metric MEMBERS =
      Metric.gauge("skew_cluster_members", "Number of cluster members, reachable or not.");
  private static final Metric UNREACHABLE =
      Metric.gauge("skew_cluster_unreachable_members", "Number of unreachable cluster members.");

  @Override
  public void collect(MetricSink sink) {
    if (!system.settings().config().getBoolean("skew.cluster.enabled")) {
      return;
    }
    Cluster cluster = Cluster.get(system);
    boolean isUp = cluster.selfMember().status().equals(MemberStatus.up());
    sink.sample(JOINED, Labels.EMPTY, isUp ? 1 : 0);
    sink.sample(MEMBERS, Labels.EMPTY, cluster.state().members().size());
    sink.sample(UNREACHABLE, Labels.EMPTY, cluster.state().getUnreachable().size());
  }
}
