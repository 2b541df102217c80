package dev.skew.system.etcd;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.writes.LogShipping;
import dev.skew.rehearse.writes.Passage;
import dev.skew.rehearse.writes.Write;
import dev.skew.rehearse.writes.WriteProtocol;
import dev.skew.rehearse.writes.WriteSink;
import dev.skew.rehearse.writes.WriteStep.Kind;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.EtcdEntries;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Operation;
import dev.skew.world.network.WireMessage;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.Payload;
import dev.skew.world.raft.RaftLog;
import dev.skew.world.raft.RaftMessage;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows a write through the leader's log to the followers. */
final class EtcdWriteProtocol implements WriteProtocol {

  private final EtcdDeployment etcd;
  private final Cluster cluster;
  private final WriteSink sink;
  private final LogShipping shipping;
  private final Map<Long, List<Write>> byFingerprint = new HashMap<>(); // never iterated

  /** The entries with followed writes that have been sent, and not yet committed or replaced. */
  private final List<Entry> undecided = new ArrayList<>();

  EtcdWriteProtocol(EtcdDeployment etcd, Cluster cluster, WriteSink sink) {
    this.etcd = etcd;
    this.cluster = cluster;
    this.sink = sink;
    this.shipping = new LogShipping(sink);
  }

  @Override
  public Optional<ClientRequest> requestOf(WireMessage message) {
    if (message instanceof AdminRequest.PutWithLease put) {
      return Optional.of(
          new ClientRequest(put.id(), new Operation.Put(put.key(), put.value()), "", 0));
    }
    if (message instanceof AdminRequest.DeleteRange delete && delete.range().end().isEmpty()) {
      return Optional.of(
          new ClientRequest(delete.id(), new Operation.Delete(delete.range().from()), "", 0));
    }
    return WriteProtocol.super.requestOf(message);
  }

  @Override
  public Optional<Requirement> requirement(NodeId server, ClientRequest request) {
    return serverOf(etcd.leader().orElse(server))
        .map(each -> each.state().configuration())
        .map(members -> new Requirement.Quorum(members.quorum(), members.voters().size()));
  }

  @Override
  public void onMessage(Passage passage) {
    WireMessage message = EtcdEntries.unwrap(passage.message());
    if (message instanceof RaftMessage.ForwardProposal proposal) {
      proposal.payloads().stream()
          .flatMap(payload -> writesIn(payload, passage).stream())
          .forEach(write -> sink.onPassage(write, passage, Kind.FORWARD, "forward to the leader"));
    } else if (message instanceof RaftMessage.AppendEntries append) {
      append.entries().forEach(entry -> onEntry(passage, append.term(), entry));
      shipping.onCommitNotice(passage, append.term(), append.commit());
    } else if (message instanceof RaftMessage.Heartbeat heartbeat) {
      shipping.onCommitNotice(passage, heartbeat.term(), heartbeat.commit());
    } else if (message instanceof RaftMessage.AppendResponse response && !response.rejected()) {
      shipping.onConfirmation(passage, response.term(), response.index());
    }
  }

  private void onEntry(Passage passage, long term, Entry entry) {
    List<Write> writes = writesIn(entry.payload(), passage);
    String text = "log entry " + entry.index();
    writes.forEach(write -> shipping.onCopy(passage, term, entry.index(), write, text));
    boolean isCommitted =
        serverOf(passage.from()).filter(each -> each.state().commit() >= entry.index()).isPresent();
    if (!writes.isEmpty() && !isCommitted && undecided.stream().noneMatch(entry::isSameAs)) {
      undecided.add(entry);
    }
  }

  private List<Write> writesIn(Payload payload, Passage passage) {
    List<Write> known = byFingerprint.get(payload.fingerprint());
    if (known != null) {
      return known;
    }
    long sentNanos = passage.sentNanos().orElse(Long.MAX_VALUE);
    List<Write> writes =
        EtcdEntries.writeOf(payload).stream()
            .flatMap(operation -> Write.valuesOf(operation).entrySet().stream())
            .flatMap(each -> sink.latest(each.getKey(), each.getValue(), sentNanos).stream())
            .toList();
    if (!writes.isEmpty()) {
      byFingerprint.put(payload.fingerprint(), writes);
    }
    return writes;
  }

  @Override
  public void afterInput(NodeId server) {
    if (!undecided.isEmpty()) {
      serverOf(server).map(EtcdServer::state).filter(RaftState::isLeader).ifPresent(this::decide);
    }
  }

  private void decide(RaftState leader) {
    RaftLog log = leader.log();
    undecided.stream()
        .filter(each -> each.index() <= leader.commit() && log.termAt(each.index()) == each.term())
        .flatMap(
            each -> byFingerprint.getOrDefault(each.payload().fingerprint(), List.of()).stream())
        .forEach(write -> sink.onCommitted(write, leader.self()));
    undecided.removeIf(each -> each.index() <= leader.commit());
  }

  @Override
  public boolean isRunning(NodeId server) {
    return serverOf(server).isPresent();
  }

  @Override
  public List<NodeId> replicas(String key) {
    return etcd.members().stream().filter(each -> !cluster.isOutside(each)).toList();
  }

  @Override
  public String leaderTitle() {
    return "leader";
  }

  @Override
  public String followerTitle() {
    return "follower";
  }

  private Optional<EtcdServer> serverOf(NodeId member) {
    return Optional.ofNullable(etcd.group().server(member));
  }
}
