package dev.skew.system.postgres.cluster;

import dev.skew.rehearse.writes.LogShipping;
import dev.skew.rehearse.writes.Passage;
import dev.skew.rehearse.writes.WriteProtocol;
import dev.skew.rehearse.writes.WriteSink;
import dev.skew.system.postgres.engine.ReplicationMessage;
import dev.skew.system.postgres.engine.WalRecord;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** Follows a commit through the WAL to the standbys. */
final class PostgresWriteProtocol implements WriteProtocol {

  private final Servers servers;
  private final WriteSink sink;
  private final LogShipping shipping;

  PostgresWriteProtocol(Servers servers, WriteSink sink) {
    this.servers = servers;
    this.sink = sink;
    this.shipping = new LogShipping(sink);
  }

  @Override
  public Optional<Requirement> requirement(NodeId server, ClientRequest request) {
    return servers
        .postgres(server)
        .map(each -> new Requirement.Commit(each.senders().isSynchronous()));
  }

  @Override
  public void onMessage(Passage passage) {
    if (passage.message() instanceof ReplicationMessage.Data data) {
      data.records().forEach(each -> onRecord(passage, data.session(), each));
    } else if (passage.message() instanceof ReplicationMessage.Feedback feedback) {
      shipping.onConfirmation(passage, feedback.session(), feedback.flushLsn());
    }
  }

  private void onRecord(Passage passage, long session, WalRecord record) {
    if (record.change() instanceof WalRecord.Row row) {
      sink.latest(row.key(), Optional.ofNullable(row.value()), record.virtualNanos())
          .ifPresent(write -> shipping.onCopy(passage, session, record.lsn(), write, "copy (WAL)"));
    }
  }

  @Override
  public boolean isRunning(NodeId server) {
    return servers.postgres(server).isPresent();
  }

  @Override
  public List<NodeId> replicas(String key) {
    return servers.members();
  }

  @Override
  public String followerTitle() {
    return "standby";
  }
}
