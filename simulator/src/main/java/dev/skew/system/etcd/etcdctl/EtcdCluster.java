package dev.skew.system.etcd.etcdctl;

import dev.skew.kernel.Seed;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Hosts.Reach;
import dev.skew.system.etcd.server.EtcdCounters;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.world.meter.Histogram;
import dev.skew.world.raft.Configuration;
import dev.skew.world.topology.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The etcd members as their own interfaces show them, each for itself. */
public record EtcdCluster(Hosts hosts) {

  /** A gRPC connection, a request and its answer, without the ways between members: the least. */
  private static final long CALL_NANOS = 1_500_000;

  private static final int CALL_SPREAD_NANOS = 3_000_000;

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
        .map(node -> new Member(id(node), node, configuration.learners().contains(node)))
        .sorted((one, other) -> Long.compareUnsigned(one.id(), other.id()))
        .toList();
  }

  MemberStatus status(EtcdServer server, String endpoint) {
    NodeId self = server.state().self();
    NodeId leader = server.state().leader();
    return new MemberStatus(
        endpoint,
        id(self),
        hosts.machine(self).version().toString().substring(1),
        server.storeBytes(),
        server.revision(),
        leader == null ? 0 : id(leader),
        server.state().configuration().learners().contains(self),
        server.appliedTerm(),
        server.state().commit(),
        server.appliedIndex());
  }

  /**
   * What the members' ids hash to ({@code RaftCluster.genID}), with those of spare machines, so
   * that it stays when one of these joins.
   */
  long clusterId() {
    long[] ids = hosts.withRole("etcd").stream().mapToLong(each -> id(each.id())).toArray();
    ByteBuffer bytes = ByteBuffer.allocate(8 * ids.length);
    Arrays.stream(ids).boxed().sorted(Long::compareUnsigned).forEach(bytes::putLong);
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(bytes.array())).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java has SHA-1", e);
    }
  }

  /** Of all that a member holds, and of how far it is. */
  static long hash(EtcdServer member) {
    CRC32C hash = new CRC32C();
    hash.update(String.valueOf(member.revision()).getBytes(StandardCharsets.UTF_8));
    member
        .entries()
        .forEach(
            (key, entry) ->
                hash.update((key + "=" + entry.value() + "\n").getBytes(StandardCharsets.UTF_8)));
    return hash.getValue();
  }

  static long id(NodeId node) {
    return Long.parseUnsignedLong(MemberId.of(node), 16);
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
    long reached =
        configuration.voters().stream()
            .filter(voter -> hosts.reach(leader.state().self(), voter) == Reach.ANSWERS)
            .count();
    return reached >= configuration.quorum();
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
