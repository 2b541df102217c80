package dev.skew.system.pekko.node;

import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.process.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.Reachability;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/** Reads and manages a node's membership. It is loaded only if the node has Pekko Cluster. */
final class ClusterView {

  private final Cluster cluster;
  private @Nullable CurrentClusterState lastState;
  private @Nullable Reachability lastReachability;
  private Membership membership = Membership.NONE;

  ClusterView(ActorSystem system) {
    this.cluster = Cluster.get(system);
  }

  void joinSelf() {
    cluster.join(cluster.selfAddress());
  }

  void leave(String node) {
    cluster.leave(addressOf(node));
  }

  void down(String node) {
    cluster.down(addressOf(node));
  }

  private Address addressOf(String node) {
    return new Address("pekko", cluster.selfAddress().system(), node, NodeSpec.PORT);
  }

  @SuppressWarnings("ReferenceEquality") // Pekko replaces both objects at each change
  Membership membership() {
    CurrentClusterState state = cluster.state();
    Reachability reachability = cluster.readView().reachability();
    if (state != lastState || reachability != lastReachability) {
      lastState = state;
      lastReachability = reachability;
      Membership current = describe(state, reachability);
      membership = current.equals(membership) ? membership : current;
    }
    return membership;
  }

  private Membership describe(CurrentClusterState state, Reachability reachability) {
    List<org.apache.pekko.cluster.Member> all = new ArrayList<>();
    state.getMembers().forEach(all::add);
    List<org.apache.pekko.cluster.Member> byAge =
        all.stream()
            .filter(member -> member.status().equals(MemberStatus.up()))
            .filter(member -> member.dataCenter().equals(cluster.selfDataCenter()))
            .sorted(org.apache.pekko.cluster.Member.ageOrdering())
            .toList();
    return new Membership(
        cluster.selfUniqueAddress().longUid(),
        all.stream().map(member -> describe(member, state)).toList(),
        all.stream().flatMap(member -> suspicionOf(member, reachability).stream()).toList(),
        Optional.ofNullable(state.getLeader()).map(ClusterView::nodeOf),
        byAge.stream().findFirst().map(member -> nodeOf(member.address())),
        firstOfEachRole(byAge));
  }

  private static Map<String, String> firstOfEachRole(
      List<org.apache.pekko.cluster.Member> members) {
    Map<String, String> first = new TreeMap<>();
    for (org.apache.pekko.cluster.Member member : members) {
      member.getRoles().forEach(role -> first.putIfAbsent(role, nodeOf(member.address())));
    }
    return first;
  }

  private static Member describe(
      org.apache.pekko.cluster.Member member, CurrentClusterState state) {
    return new Member(
        nodeOf(member.address()),
        member.uniqueAddress().longUid(),
        statusOf(member.status()),
        member.getRoles().stream().sorted().toList(),
        !state.unreachable().contains(member));
  }

  private static Optional<Membership.Suspicion> suspicionOf(
      org.apache.pekko.cluster.Member member, Reachability reachability) {
    List<String> observers =
        CollectionConverters.asJava(reachability.records()).stream()
            .filter(record -> record.subject().equals(member.uniqueAddress()))
            .filter(record -> record.status().equals(Reachability.Unreachable$.MODULE$))
            .map(record -> nodeOf(record.observer().address()))
            .sorted()
            .toList();
    return observers.isEmpty()
        ? Optional.empty()
        : Optional.of(new Membership.Suspicion(nodeOf(member.address()), observers));
  }

  /** Pekko's names are those of the constants in camel case. */
  private static Member.Status statusOf(MemberStatus status) {
    String words = status.toString().replaceAll("(?<=.)([A-Z])", "_$1");
    return Member.Status.valueOf(words.toUpperCase(Locale.ROOT));
  }

  private static String nodeOf(Address address) {
    return address.getHost().orElseThrow();
  }
}
