package dev.skew.system.etcd.etcdctl;

import dev.skew.kernel.Seed;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Hosts.Reach;
import dev.skew.system.etcd.server.EtcdCounters;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.system.etcd.server.ServerOptions;
import dev.skew.world.meter.Histogram;
import dev.skew.world.raft.Configuration;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The etcd members as their own interfaces show them, each for itself. */
public record EtcdCluster(Hosts hosts) {

  /** A gRPC connection, a request and its answer, without the ways between members: the least. */
  private static final long CALL_NANOS = 1_500_000;

  private static final int CALL_SPREAD_NANOS = 3_000_000;

  EtcdSite site() {
    return hosts.premises().find(EtcdSite.class).orElseThrow();
  }

  /** Whether a machine is a member, or the bastion of a scenario that has members. */
  boolean hasTools(@Nullable NodeId host) {
    return hosts.withRole("etcd").stream().anyMatch(each -> host == null || each.id().equals(host));
  }

  /** The start of the run, since the epoch. */
  long startNanos() {
    return hosts.premises().dateNanos(null) - hosts.premises().nowNanos();
  }

  String scheme() {
    return site().usesTls() ? "https" : "http";
  }

  /** The machine that has a name, a name in the service's domain or a pod's address. */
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

  /** The members' list as one member has it, in etcd's order: by id. */
  List<Member> members(EtcdServer asked) {
    Configuration configuration = asked.state().configuration();
    return configuration.members().stream()
        .map(
            node ->
                new Member(
                    id(asked, node),
                    node,
                    configuration.learners().contains(node),
                    asked.options().raftOnly()
                        || asked.store().roster().published().containsKey(node),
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
    List<Machine> machines =
        hosts.withRole("etcd").stream()
            .filter(each -> host == null || each.id().equals(host))
            .toList();
    Stream<Version> running =
        machines.stream()
            .flatMap(each -> server(each.id()).stream())
            .map(each -> each.options().version());
    Stream<Version> installed =
        machines.stream().map(Machine::version).filter(version -> version.major() == 3);
    return Stream.concat(running, installed).findFirst().orElse(ServerOptions.V3_4);
  }

  /**
   * The body of {@code /health}, which has a reason from 3.5. A serializable read needs no leader.
   */
  String healthPage(NodeId node, boolean checksAlarm, boolean isLinearizable) {
    Optional<EtcdServer> server = server(node);
    String reason = "";
    if (checksAlarm && server.filter(each -> !each.store().alarms().isEmpty()).isPresent()) {
      reason = "ALARM NOSPACE";
    } else if (isLinearizable && leaderBehind(node).isEmpty()) {
      reason = "RAFT NO LEADER";
    } else if (isLinearizable && server.filter(EtcdCluster::answers).isEmpty()) {
      reason = "RANGE ERROR:context deadline exceeded";
    }
    return "{\"health\":\"%s\"%s}"
        .formatted(
            reason.isEmpty(),
            toolVersion(node).minor() >= 5 ? ",\"reason\":\"" + reason + "\"" : "");
  }

  /** The body of {@code /version}. The cluster's version is the lowest among its members. */
  public String versionPage(NodeId node) {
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

  /** A member takes no calls before it has published itself, and blocks them during a defrag. */
  static boolean answers(EtcdServer server) {
    return server.isServing() && !server.backend().isDefragmenting();
  }

  /**
   * What the members' ids hash to ({@code RaftCluster.genID}), with those of spare machines, so
   * that it stays when one of these joins. A restored cluster has another.
   */
  long clusterId(EtcdServer asked) {
    long[] ids =
        hosts.withRole("etcd").stream()
            .mapToLong(each -> id(each.id(), asked.identity().cluster()))
            .toArray();
    ByteBuffer bytes = ByteBuffer.allocate(8 * ids.length);
    Arrays.stream(ids).boxed().sorted(Long::compareUnsigned).forEach(bytes::putLong);
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(bytes.array())).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java has SHA-1", e);
    }
  }

  /** The ID of the member at a node, as a server knows it. */
  static long id(EtcdServer asked, NodeId node) {
    return id(node, asked.generation(node));
  }

  private static long id(NodeId node, int generation) {
    return Long.parseUnsignedLong(MemberId.of(node, generation), 16);
  }

  /**
   * Who would answer for the newest state if a member were asked for it: the leader that it knows,
   * if that one can be reached and still has a majority behind it.
   */
  public Optional<EtcdServer> leaderBehind(NodeId member) {
    NodeId leader = server(member).map(asked -> asked.state().leader()).orElse(null);
    if (leader == null || hosts.reach(member, leader) != Reach.ANSWERS) {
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
    NodeId leading = leader.state().self();
    return hosts.reach(leading, voter) == Reach.ANSWERS
        && server(voter)
            .filter(
                each ->
                    each.identity().cluster() == leader.identity().cluster()
                        && leading.equals(each.state().leader()))
            .isPresent();
  }

  /**
   * How long a member takes for a linearizable read: the leader asks a majority whether it still
   * leads, and a follower asks the leader first. From the round trips that members have measured.
   */
  long readNanos(NodeId member, EtcdServer leader) {
    NodeId leading = leader.state().self();
    long[] peers =
        leader.counters().peers().stream()
            .mapToLong(EtcdCluster::roundTripNanos)
            .sorted()
            .toArray();
    int others = leader.state().configuration().quorum() - 1;
    long majority = others == 0 || peers.length < others ? 0 : peers[others - 1];
    return callNanos(member) + majority + (member.equals(leading) ? 0 : between(leader, member));
  }

  /** No two calls take the same; whoever asks must not draw from the world's chance, though. */
  private long callNanos(NodeId member) {
    Seed chance = new Seed(hosts.premises().nowNanos()).fork("call", member.name());
    return CALL_NANOS + chance.random().nextInt(CALL_SPREAD_NANOS);
  }

  private static long between(EtcdServer leader, NodeId member) {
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
