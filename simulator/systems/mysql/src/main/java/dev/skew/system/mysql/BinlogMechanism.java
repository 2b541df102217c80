package dev.skew.system.mysql;

import dev.skew.rehearse.scene.Internals.KeyCopy;
import dev.skew.rehearse.scene.Internals.Transactions;
import dev.skew.rehearse.scene.Mechanism;
import dev.skew.system.mysql.server.MysqlServer;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeActor.Deliver;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.replica.GtidSet;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaMessage;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How transactions get from a primary to its replicas, and what a failover changes. */
final class BinlogMechanism implements Mechanism {

  @Override
  public String writeRule() {
    return "The primary commits a write without a vote; replicas receive it, then apply it.";
  }

  @Override
  public boolean canRead(NodeProcess process) {
    return process instanceof MysqlServer;
  }

  @Override
  public Transactions inspect(NodeProcess process, String key, long nowNanos) {
    MysqlNode server = ((MysqlServer) process).node();
    ReplicaStatus status = server.status(nowNanos);
    long applied = status.executed().countOutside(GtidSet.EMPTY);
    return new Transactions(
        Optional.ofNullable(status.source()),
        applied + status.retrieved().countOutside(status.executed()),
        applied,
        KeyCopy.ofRow(key, server.rows()));
  }

  @Override
  public Narration beforeInput(
      NodeId node, NodeProcess process, @Nullable Deliver message, long nowNanos) {
    MysqlNode server = ((MysqlServer) process).node();
    Transactions before = inspect(process, "", nowNanos);
    boolean wasReadOnly = server.isReadOnly();
    return events -> {
      Transactions after = inspect(process, "", nowNanos);
      if (!after.source().equals(before.source()) || server.isReadOnly() != wasReadOnly) {
        return Explanation.of(Topic.LEADERSHIP, role(server, after));
      }
      return Optional.ofNullable(message)
          .flatMap(each -> ofMessage(node, each, before, after))
          .or(() -> ofProgress(node, before, after));
    };
  }

  private static String role(MysqlNode server, Transactions now) {
    String access = server.isReadOnly() ? "is read-only" : "accepts writes";
    return now.source()
        .map(
            source ->
                "%s now has %s as its source, and %s.".formatted(server.self(), source, access))
        .orElse(
            "%s now has no source, and %s. Its data holds only the %s that it has applied."
                .formatted(server.self(), access, count(now.applied())));
  }

  private static Optional<Explanation> ofMessage(
      NodeId node, Deliver message, Transactions before, Transactions after) {
    WireMessage content = message.message();
    if (content instanceof ReplicaMessage.BinlogEvents && after.received() > before.received()) {
      return Explanation.of(
          Topic.WRITES,
          "%s receives %s from %s into its relay log. Reads see only what it has applied; it has %d left to apply."
              .formatted(
                  node,
                  count(after.received() - before.received()),
                  message.from(),
                  after.received() - after.applied()));
    } else if (content instanceof ReplicaMessage.Acknowledged) {
      return Explanation.of(
          Topic.WRITES,
          "%s tells %s how far it has received the log, which a semisynchronous commit waits for."
              .formatted(message.from(), node));
    } else if (content instanceof ReplicaMessage.DumpRequest) {
      return Explanation.of(
          Topic.WRITES,
          "%s asks its source %s for the transactions that it lacks."
              .formatted(message.from(), node));
    }
    return Optional.empty();
  }

  private static Optional<Explanation> ofProgress(
      NodeId node, Transactions before, Transactions after) {
    long applied = after.applied() - before.applied();
    if (applied <= 0) {
      return Optional.empty();
    }
    return Explanation.of(
        Topic.WRITES,
        after.source().isEmpty()
            ? "%s commits %s, and now has %d. A failover would keep only those that have reached the new primary."
                .formatted(node, count(applied), after.applied())
            : "%s applies %s, so its reads now see the change. It has %d left to apply."
                .formatted(node, count(applied), after.received() - after.applied()));
  }

  private static String count(long transactions) {
    return transactions + (transactions == 1 ? " transaction" : " transactions");
  }
}
