package dev.skew.system.mysql.cluster;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.replica.AdminStatement;
import dev.skew.world.replica.ServerOrder;
import dev.skew.world.replica.ServerView;
import dev.skew.world.replica.StatementResult;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Follows the rows that administrators write on a server itself, which no client history has. */
final class AdminWrites {

  /**
   * A statement that writes one row.
   *
   * @param number its place among the statements of its server's process
   */
  record Statement(NodeId server, long number, AdminStatement.Write write, long startNanos) {

    /** The new value; empty for a deletion. */
    Optional<String> value() {
      return write.verb() == AdminStatement.Verb.DELETE
          ? Optional.empty()
          : Optional.of(write.value());
    }
  }

  /** Is told of each such statement. One that its server's exit interrupts has no result. */
  interface Listener {

    default void onBegun(Statement statement) {}

    void onEnded(Statement statement, StatementResult result);
  }

  private final ReplicationObservation servers;
  private final Cluster cluster;
  private final Listener listener;
  private final List<Statement> running = new ArrayList<>();

  private AdminWrites(ReplicationObservation servers, Cluster cluster, Listener listener) {
    this.servers = servers;
    this.cluster = cluster;
    this.listener = listener;
  }

  static void follow(ReplicationObservation servers, Cluster cluster, Listener listener) {
    AdminWrites writes = new AdminWrites(servers, cluster, listener);
    for (NodeId server : servers.members()) {
      Objects.requireNonNull(cluster.handle(server))
          .observeInputs(
              (process, input) -> {
                if (input != null
                    && input.message() instanceof ServerOrder.Execute order
                    && order.statement() instanceof AdminStatement.Write write) {
                  writes.begin(server, write);
                }
              });
    }
    cluster.observe(servers.members(), server -> writes.collectResults());
  }

  private void begin(NodeId server, AdminStatement.Write write) {
    Optional<ServerView> view = viewOf(server);
    if (view.isPresent()) {
      Statement statement =
          new Statement(
              server, view.get().adminStatements() + 1, write, cluster.queue().nowNanos());
      running.add(statement);
      listener.onBegun(statement);
    }
  }

  private void collectResults() {
    if (running.isEmpty()) {
      return;
    }
    for (Statement each : List.copyOf(running)) {
      Optional<ServerView> view =
          viewOf(each.server()).filter(now -> now.adminStatements() >= each.number());
      Optional<StatementResult> result = view.flatMap(now -> now.adminResult(each.number()));
      result.ifPresent(ended -> listener.onEnded(each, ended));
      if (view.isEmpty() || result.isPresent()) {
        running.remove(each);
      }
    }
  }

  private Optional<ServerView> viewOf(NodeId server) {
    return Optional.ofNullable(servers.node(server))
        .map(node -> node.view(cluster.queue().nowNanos()));
  }
}
