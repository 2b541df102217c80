package dev.skew.system.etcd.etcdctl;

import dev.skew.kernel.Seed;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Hosts.Reach;
import dev.skew.system.etcd.server.EtcdCounters;
import dev.skew.system.etcd.server.EtcdPorts;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.system.etcd.server.ServerOptions;
import dev.skew.world.meter.Histogram;
import dev.skew.world.raft.Configuration;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The etcd members, each as seen through its own API. */
public record EtcdCluster(Hosts hosts) {

  /**
   * The minimum time for a gRPC connection, request and response, excluding round trips between
   * members.
   */
  private static final long MIN_CALL_NANOS = 1_500_000;

  private static final int CALL_JITTER_NANOS = 3_000_000;

  EtcdSite site() {
    return hosts.premises().find(EtcdSite.class).orElseThrow();
  }

  /** Whether a machine is a member, or the bastion of a scenario that has members. */
  boolean hasTools(@Nullable NodeId host) {
    return !machinesAt(host).isEmpty();
  }

  private List<Machine> machinesAt(@Nullable NodeId host) {
    return hosts.withRole("etcd").stream()
        .filter(each -> host == null || each.id().equals(host))
        .toList();
  }

  /** The start of the run, since the epoch. */
  long startNanos() {
    return hosts.premises().dateNanos(null) - hosts.premises().nowNanos();
  }

  String scheme() {
    return site().settings().scheme();
  }

  /** Resolves a host name, a service DNS name or a pod address to a machine. */
  Optional<Machine> resolve(String name, @Nullable NodeId from) {
    if (List.of("127.0.0.1", "localhost", "[::1]", "0.0.0.0", "").contains(name)) {
      return Optional.ofNullable(from).map(hosts::machine);
    }
    return hosts.named(
        name.replaceFirst("\\.etcd(\\.default(\\.svc(\\.cluster\\.local)?)?)?$", ""));
  }

  /** A member's server, if it runs. */
  Optional<EtcdServer> server(NodeId node) {
    Machine machine = hosts.machine(node);
    return machine.handle() != null && machine.handle().process() instanceof EtcdServer server
        ? Optional.of(server)
        : Optional.empty();
  }

  /** One member's view of the member list, sorted by ID as in etcd. */
  List<Member> members(EtcdServer etcdServer) {
    Configuration configuration = etcdServer.state().configuration();
    return configuration.members().stream()
        .map(
            node ->
                new Member(
                    id(etcdServer, node),
                    node,
                    configuration.learners().contains(node),
                    etcdServer.options().raftOnly()
                        || etcdServer.store().roster().published().containsKey(node),
                    scheme()))
        .sorted((one, other) -> Long.compareUnsigned(one.id(), other.id()))
        .toList();
  }

  MemberStatus status(EtcdServer server, String endpoint) {
    NodeId self = server.state().self();
    NodeId leader = server.state().leader();
    return new MemberStatus(
        endpoint,
        clusterId(server),
        id(server, self),
        server.options().version().toString().substring(1),
        server.backend().sizeBytes(),
        server.revision(),
        leader == null ? 0 : id(server, leader),
        isLearner(server),
        server.appliedTerm(),
        server.state().commit(),
        server.appliedIndex(),
        server.backend().inUseBytes(),
        server.options().quotaBytes(),
        alarms(server));
  }

  /** The active alarms in protobuf's text format, which ends with a space. */
  static List<String> alarms(EtcdServer server) {
    return server.store().alarms().stream()
        .map(id -> "memberID:" + decimal(id) + " alarm:NOSPACE ")
        .toList();
  }

  static String decimal(String memberId) {
    return Long.toUnsignedString(Long.parseUnsignedLong(memberId, 16));
  }

  /** The version of the tools on a machine. The bastion has that of the first running member. */
  Version toolVersion(@Nullable NodeId host) {
    List<Machine> machines = machinesAt(host);
    Stream<Version> running =
        machines.stream()
            .flatMap(each -> server(each.id()).stream())
            .map(each -> each.options().version());
    Stream<Version> installed =
        machines.stream().map(Machine::version).filter(version -> version.major() == 3);
    Version ofRelease =
        switch (site().settings().release()) {
          case V3_4 -> ServerOptions.V3_4;
          case V3_5 -> ServerOptions.V3_5;
        };
    return Stream.concat(running, installed).findFirst().orElse(ofRelease);
  }

  /**
   * The body of {@code /health}, which has a reason from 3.5. A serializable read needs no leader.
   */
  String healthBody(NodeId node, boolean checksAlarm, boolean isLinearizable) {
    Optional<EtcdServer> server = server(node);
    String reason = "";
    if (checksAlarm && server.filter(each -> !each.store().alarms().isEmpty()).isPresent()) {
      reason = "ALARM NOSPACE";
    } else if (isLinearizable && leaderWithQuorum(node).isEmpty()) {
      reason = "RAFT NO LEADER";
    } else if (isLinearizable && server.filter(EtcdCluster::isResponsive).isEmpty()) {
      reason = "RANGE ERROR:context deadline exceeded";
    }
    return "{\"health\":\"%s\"%s}"
        .formatted(
            reason.isEmpty(),
            toolVersion(node).minor() >= 5 ? ",\"reason\":\"" + reason + "\"" : "");
  }

  /** The body of {@code /version}. The cluster's version is the lowest among its members. */
  String versionBody(NodeId node) {
    Version own = toolVersion(node);
    int minor =
        server(node).stream()
            .flatMap(each -> each.store().roster().published().values().stream())
            .mapToInt(Version::minor)
            .min()
            .orElse(own.minor());
    return "{\"etcdserver\":\"%s\",\"etcdcluster\":\"3.%d.0\"%s}"
        .formatted(
            own.toString().substring(1),
            minor,
            own.minor() >= 6 ? ",\"storage\":\"3." + minor + ".0\"" : "");
  }

  static boolean isLearner(EtcdServer server) {
    return server.state().configuration().learners().contains(server.state().self());
  }

  /** A member accepts no calls before it has published itself, and blocks them during a defrag. */
  static boolean isResponsive(EtcdServer server) {
    return server.isServing() && !server.backend().isDefragmenting();
  }

  /**
   * The hash of the member IDs ({@code RaftCluster.genID}), including spares so that it stays the
   * same when one joins. A restored cluster has a different ID.
   */
  long clusterId(EtcdServer etcdServer) {
    long[] ids =
        hosts.withRole("etcd").stream()
            .mapToLong(each -> id(each.id(), etcdServer.identity().cluster()))
            .toArray();
    ByteBuffer bytes = ByteBuffer.allocate(8 * ids.length);
    Arrays.stream(ids).boxed().sorted(Long::compareUnsigned).forEach(bytes::putLong);
    return MemberId.hash(bytes.array());
  }

  /** The ID of the member at a node, as a server knows it. */
  static long id(EtcdServer etcdServer, NodeId node) {
    return id(node, etcdServer.generation(node));
  }

  private static long id(NodeId node, int generation) {
    return Long.parseUnsignedLong(MemberId.of(node, generation), 16);
  }

  /**
   * The leader that would serve a linearizable request to a member: the leader known to the member,
   * if it is reachable and still has a quorum.
   */
  Optional<EtcdServer> leaderWithQuorum(NodeId member) {
    NodeId leader = server(member).map(etcdServer -> etcdServer.state().leader()).orElse(null);
    if (leader == null || hosts.reach(member, leader, EtcdPorts.PEER) != Reach.ANSWERS) {
      return Optional.empty();
    }
    return server(leader).filter(each -> each.state().isLeader() && hasMajority(each));
  }

  private boolean hasMajority(EtcdServer leader) {
    Configuration configuration = leader.state().configuration();
    long reached = configuration.voters().stream().filter(voter -> follows(voter, leader)).count();
    return reached >= configuration.quorum();
  }

  private boolean follows(NodeId voter, EtcdServer leader) {
    NodeId leaderId = leader.state().self();
    return hosts.reach(leaderId, voter, EtcdPorts.PEER) == Reach.ANSWERS
        && server(voter)
            .filter(
                each ->
                    each.identity().cluster() == leader.identity().cluster()
                        && leaderId.equals(each.state().leader()))
            .isPresent();
  }

  /**
   * The latency of a linearizable read, from the members' measured round trips: the leader confirms
   * its leadership with a quorum, and a follower first contacts the leader.
   */
  long readNanos(NodeId member, EtcdServer leader) {
    NodeId leaderId = leader.state().self();
    long[] peers =
        leader.counters().peers().stream()
            .mapToLong(EtcdCluster::roundTripNanos)
            .sorted()
            .toArray();
    int others = leader.state().configuration().quorum() - 1;
    long quorumNanos = others == 0 || peers.length < others ? 0 : peers[others - 1];
    return callNanos(member)
        + quorumNanos
        + (member.equals(leaderId) ? 0 : roundTripToMemberNanos(leader, member));
  }

  /** Varies per call, without consuming the simulation's random streams. */
  private long callNanos(NodeId member) {
    Seed seed = new Seed(hosts.premises().nowNanos()).fork("call", member.name());
    return MIN_CALL_NANOS + seed.random().nextInt(CALL_JITTER_NANOS);
  }

  private static long roundTripToMemberNanos(EtcdServer leader, NodeId member) {
    return leader.counters().peers().stream()
        .filter(peer -> peer.node().equals(member))
        .mapToLong(EtcdCluster::roundTripNanos)
        .min()
        .orElse(0);
  }

  private static long roundTripNanos(EtcdCounters.Peer peer) {
    Histogram measured = peer.roundTrips();
    long count = Arrays.stream(measured.counts()).sum();
    return count == 0 ? 0 : (long) (measured.sum() / count * 1e9);
  }
}
