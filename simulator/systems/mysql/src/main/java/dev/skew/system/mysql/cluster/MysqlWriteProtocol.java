package dev.skew.system.mysql.cluster;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.writes.LogShipping;
import dev.skew.rehearse.writes.Passage;
import dev.skew.rehearse.writes.WriteProtocol;
import dev.skew.rehearse.writes.WriteSink;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.replica.Gtid;
import dev.skew.world.replica.LoggedTransaction;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.replica.ReplicaMessage;
import dev.skew.world.replica.RowChange;
import dev.skew.world.replica.ServerView;
import dev.skew.world.replica.StatementResult;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows a transaction through the binary log to the replicas. */
final class MysqlWriteProtocol implements WriteProtocol, AdminWrites.Listener {

  private final ReplicationObservation servers;
  private final Cluster cluster;
  private final WriteSink sink;
  private final LogShipping shipping;

  /** It tells apart the writes of the same value, such as deletions, when a replica lags. */
  private final Map<Gtid, Long> commitNanos = new HashMap<>(); // never iterated

  MysqlWriteProtocol(ReplicationObservation servers, Cluster cluster, WriteSink sink) {
    this.servers = servers;
    this.cluster = cluster;
    this.sink = sink;
    this.shipping = new LogShipping(sink);
  }

  @Override
  public Optional<Requirement> requirement(NodeId server, ClientRequest request) {
    return viewOf(server).map(each -> new Requirement.Commit(each.semiSync().isSourceOn()));
  }

  @Override
  public void onEvent(long atNanos, TraceEvent event) {
    if (event instanceof ReplicaEvent.Committed committed) {
      commitNanos.remove(committed.gtid());
      if (sink.isDrawn(committed.key())) {
        commitNanos.put(committed.gtid(), atNanos);
      }
    }
  }

  @Override
  public void onMessage(Passage passage) {
    if (passage.message() instanceof ReplicaMessage.BinlogEvents events) {
      events.transactions().forEach(each -> onTransaction(passage, events, each));
    } else if (passage.message() instanceof ReplicaMessage.Acknowledged acknowledged) {
      shipping.onConfirmation(passage, acknowledged.session(), acknowledged.index());
    }
  }

  private void onTransaction(
      Passage passage, ReplicaMessage.BinlogEvents events, LoggedTransaction transaction) {
    RowChange change = transaction.change();
    if (change.target() != RowChange.Target.KV || !sink.isDrawn(change.key())) {
      return;
    }
    long sentNanos = passage.sentNanos().orElse(Long.MAX_VALUE);
    long loggedNanos = commitNanos.getOrDefault(transaction.gtid(), sentNanos);
    long position = events.ackIndex() == 0 ? Long.MAX_VALUE : events.ackIndex();
    sink.latest(change.key(), Optional.ofNullable(change.value()), loggedNanos)
        .ifPresent(
            write -> shipping.onCopy(passage, events.session(), position, write, "copy (binlog)"));
  }

  @Override
  public void onBegun(AdminWrites.Statement statement) {
    String key = statement.write().key();
    Operation operation =
        statement
            .value()
            .<Operation>map(value -> new Operation.Put(key, value))
            .orElseGet(() -> new Operation.Delete(key));
    sink.onLocalRequest(
        statement.server(), new ClientRequest(statement.number(), operation, "", 0));
  }

  @Override
  public void onEnded(AdminWrites.Statement statement, StatementResult result) {
    sink.onLocalResponse(statement.server(), responseOf(statement, result));
  }

  /** A statement that affects no row has written nothing. */
  private static ClientResponse responseOf(
      AdminWrites.Statement statement, StatementResult result) {
    if (result.rows() > 0) {
      return new ClientResponse(statement.number(), Outcome.OK, List.of(), "", 0, "");
    }
    String error = result.error().code() == 0 ? "0 rows affected" : result.error().text();
    return new ClientResponse(statement.number(), Outcome.FAILED, List.of(), "", 0, error);
  }

  @Override
  public boolean isRunning(NodeId server) {
    return servers.node(server) != null;
  }

  @Override
  public List<NodeId> replicas(String key) {
    return servers.members().stream().filter(each -> !cluster.isOutside(each)).toList();
  }

  private Optional<ServerView> viewOf(NodeId server) {
    return Optional.ofNullable(servers.node(server))
        .map(node -> node.view(cluster.queue().nowNanos()));
  }
}
