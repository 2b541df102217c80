package dev.skew.system.pekko.cluster;

import dev.skew.kernel.Trace;
import dev.skew.rehearse.meter.Meter;
import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.process.RunningActor.Kind;
import dev.skew.world.node.MachineChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/** Makes the meters of {@link PekkoMeasure}, from the true state of all running nodes. */
final class ClusterMeters {

  private final PekkoDeployment deployment;
  private final SingletonHistory singletons = new SingletonHistory();
  private boolean hasHadMember;

  ClusterMeters(PekkoDeployment deployment) {
    this.deployment = deployment;
  }

  void listenTo(Trace trace) {
    trace.on(PekkoEvent.SingletonChanged.class, (atNanos, event) -> recordSingletons(atNanos));
    trace.on(MachineChanged.class, (atNanos, event) -> recordSingletons(atNanos));
    trace.on(PekkoEvent.StatusChanged.class, (atNanos, event) -> hasHadMember = true);
  }

  private void recordSingletons(long atNanos) {
    singletons.record(
        atNanos, servers().flatMap(server -> server.running(Kind.SINGLETON).stream()).toList());
  }

  Meter of(PekkoMeasure measure) {
    return switch (measure) {
      case SINGLETON_OVERLAP_TIME -> SingletonMeter.ofOverlap(singletons);
      case LONGEST_SINGLETON_GAP -> SingletonMeter.ofLongestGap(singletons);
      case PEKKO_CLUSTERS -> new Level(this::clusters, "no running node was in a cluster");
      case PEKKO_MEMBERS_UP -> new Level(this::membersUp, "no node had joined a cluster");
    };
  }

  private double membersUp() {
    return hasHadMember ? (double) views().filter(Membership::isUp).count() : Double.NaN;
  }

  private double clusters() {
    int count = countClusters(views().toList());
    return count == 0 ? Double.NaN : count;
  }

  /**
   * Two nodes are in the same cluster if each lists the other, reachable or not. A node that knows
   * that it has been downed is in none.
   */
  static int countClusters(List<Membership> views) {
    List<List<Membership>> clusters = new ArrayList<>();
    for (Membership view : views.stream().filter(each -> lists(each, each)).toList()) {
      List<Membership> merged = new ArrayList<>(List.of(view));
      List<List<Membership>> linked =
          clusters.stream()
              .filter(
                  cluster ->
                      cluster.stream().anyMatch(other -> lists(view, other) && lists(other, view)))
              .toList();
      linked.forEach(merged::addAll);
      clusters.removeAll(linked);
      clusters.add(merged);
    }
    return clusters.size();
  }

  private static boolean lists(Membership view, Membership other) {
    return view.members().stream()
        .filter(member -> member.uid() == other.selfUid())
        .map(Member::status)
        .anyMatch(status -> status != Member.Status.DOWN && status != Member.Status.REMOVED);
  }

  private Stream<Membership> views() {
    return servers().map(PekkoServer::membership);
  }

  private Stream<PekkoServer> servers() {
    return deployment.members().stream().flatMap(node -> deployment.running(node).stream());
  }

  /** A number that describes the present. */
  private record Level(DoubleSupplier reading, String excuse) implements Meter {

    @Override
    public double value(long atNanos) {
      return reading.getAsDouble();
    }

    @Override
    public Optional<String> remedyForNoValue() {
      return Optional.of("move the window to a time at which a cluster runs");
    }
  }
}
