package dev.skew.system.postgres;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scene.Internals.KeyCopy;
import dev.skew.rehearse.scene.Internals.Transactions;
import dev.skew.rehearse.scene.Mechanism;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.node.NodeActor.Deliver;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How the WAL gets from a primary to its standbys, and what a failover changes. */
final class WalMechanism implements Mechanism {

  /** What a step can change on a server. */
  private record State(boolean isStandby, Transactions log) {

    static State of(Postgres server) {
      return new State(server.isInRecovery(), transactions(server, ""));
    }
  }

  @Override
  public String writeRule() {
    return "The primary commits a write to its WAL, and waits only for synchronous standbys; standbys receive the WAL, then replay it.";
  }

  @Override
  public boolean canRead(NodeProcess process) {
    return serverOf(process).isPresent();
  }

  @Override
  public Transactions inspect(NodeProcess process, String key, long nowNanos) {
    return transactions(serverOf(process).orElseThrow(), key);
  }

  private static Transactions transactions(Postgres server, String key) {
    DataDirectory data = server.data();
    return new Transactions(
        data.upstream().filter(upstream -> server.isInRecovery()),
        data.wal().last().commits(),
        data.replayed().commits(),
        KeyCopy.ofRow(key, data.database().rows()));
  }

  @Override
  public Narration beforeInput(
      NodeId node, NodeProcess process, @Nullable Deliver message, long nowNanos) {
    State before = State.of(serverOf(process).orElseThrow());
    return events -> serverOf(process).flatMap(server -> explain(node, before, State.of(server)));
  }

  private static Optional<Explanation> explain(NodeId node, State before, State after) {
    if (before.isStandby() != after.isStandby()
        || !before.log().source().equals(after.log().source())) {
      return Explanation.of(Topic.LEADERSHIP, role(node, after));
    }
    long received = after.log().received() - before.log().received();
    long applied = after.log().applied() - before.log().applied();
    long left = after.log().received() - after.log().applied();
    if (received <= 0 && applied <= 0) {
      return Optional.empty();
    }
    if (!after.isStandby()) {
      return Explanation.of(
          Topic.WRITES,
          "%s writes %s to its WAL, and now has %d. A failover would keep only those that have reached the new primary."
              .formatted(node, count(Math.max(received, applied)), after.log().received()));
    }
    return Explanation.of(
        Topic.WRITES,
        applied > 0
            ? "%s replays %s, so its reads now see the change. It has %d left to replay."
                .formatted(node, count(applied), left)
            : "%s receives the WAL of %s. Reads see only what it has replayed; it has %d left to replay."
                .formatted(node, count(received), left));
  }

  private static String role(NodeId node, State now) {
    if (!now.isStandby()) {
      return "%s is promoted, and accepts writes on a new timeline. Its data holds only the %s that it has replayed."
          .formatted(node, count(now.log().applied()));
    }
    return now.log()
        .source()
        .map(source -> "%s is now a standby of %s.".formatted(node, source))
        .orElse("%s is now a standby without a source.".formatted(node));
  }

  private static String count(long transactions) {
    return Sentences.count(transactions, "transaction");
  }

  private static Optional<Postgres> serverOf(NodeProcess process) {
    return process instanceof DatabaseHost host ? host.postgres() : Optional.empty();
  }
}
