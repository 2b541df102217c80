package dev.skew.system.mysql.server;

import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaProgress;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.ServerCounter;
import dev.skew.world.replica.ServerThread;
import dev.skew.world.replica.ServerView;
import java.util.List;

/** A snapshot of the state that a server reports to its exporter or an administrator. */
public record ServerReport(
    ServerConfig config,
    MysqlNode node,
    ServerView view,
    List<ServerThread> threads,
    ReplicaStatus status,
    ReplicaProgress progress) {

  static ServerReport of(ServerConfig config, MysqlNode node, long nowNanos) {
    ServerView view = node.view(nowNanos);
    return new ServerReport(
        config, node, view, view.threads(), node.status(nowNanos), view.progress());
  }

  public long sum(ServerCounter... counters) {
    long sum = 0;
    for (ServerCounter counter : counters) {
      sum += view.count(counter);
    }
    return sum;
  }

  public long threadsIn(ServerThread.State state) {
    return threads.stream().filter(each -> each.state() == state).count();
  }
}
