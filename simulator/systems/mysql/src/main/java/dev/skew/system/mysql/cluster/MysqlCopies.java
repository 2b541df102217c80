package dev.skew.system.mysql.cluster;

import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.check.DataCopies;
import dev.skew.world.check.HistoryMark;
import dev.skew.world.check.KeySemantics;
import dev.skew.world.check.LossCause;
import dev.skew.world.replica.GtidSet;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rows of a key on the MySQL servers. Only the primary's row counts while the primary runs.
 *
 * @param states the state of each server, which is also readable while the server is down
 */
record MysqlCopies(
    ReplicationObservation servers, Function<NodeId, MysqlNode> states, RelayedRows relayed)
    implements DataCopies {

  /**
   * The transactions of a server.
   *
   * @param strangers the servers on other branches; their transactions can overwrite these
   */
  private record Executed(NodeId server, GtidSet transactions, List<NodeId> strangers)
      implements HistoryMark {

    @Override
    public boolean includes(HistoryMark other) {
      Executed earlier = (Executed) other;
      return descendsFrom(earlier)
          && earlier.strangers.stream()
              .allMatch(each -> each.equals(server) || lastOf(each) == earlier.lastOf(each));
    }

    @Override
    public boolean descendsFrom(HistoryMark other) {
      return transactions.containsAll(((Executed) other).transactions);
    }

    private long lastOf(NodeId origin) {
      return transactions.lastOf(origin.name());
    }
  }

  /** The server that was promoted last, unless it has been made a replica of another primary. */
  NodeId primary() {
    MysqlNode running = servers.node(servers.primary()); // quicker to find than the state on disk
    Optional<NodeId> source =
        (running == null ? states.apply(servers.primary()) : running).source();
    return source.isPresent() && states.apply(source.get()).source().isEmpty()
        ? source.get()
        : servers.primary();
  }

  @Override
  public KeySemantics semantics(String key) {
    return KeySemantics.REGISTER;
  }

  @Override
  public boolean awaitsLeader() {
    return servers.node(primary()) == null;
  }

  @Override
  public Optional<HistoryMark> leaderHistory() {
    return Optional.ofNullable(servers.node(primary()))
        .map(primary -> new Executed(primary.self(), primary.synced(), allBut(primary.self())));
  }

  @Override
  public List<List<String>> serving(String key) {
    MysqlNode primary = servers.node(primary());
    return primary == null
        ? servers.liveNodes().map(node -> rowOn(node, key)).toList()
        : List.of(rowOn(primary, key));
  }

  /** A replica applies its relay log before it takes over. */
  @Override
  public List<List<String>> pending(String key) {
    return awaitsLeader()
        ? servers.liveNodes().map(node -> relayed.copyOn(node, key)).toList()
        : List.of();
  }

  @Override
  public List<List<String>> stopped(String key) {
    return servers.members().stream()
        .filter(member -> servers.node(member) == null && awaitsLeader())
        .map(member -> rowOn(states.apply(member), key))
        .toList();
  }

  @Override
  public List<Disregarded> disregarded(String key) {
    MysqlNode primary = servers.node(primary());
    return primary == null
        ? List.of()
        : servers.members().stream()
            .filter(member -> !member.equals(primary.self()))
            .map(states)
            .map(node -> new Disregarded(rowOn(node, key), historyBeside(primary, node)))
            .toList();
  }

  private Optional<HistoryMark> historyBeside(MysqlNode primary, MysqlNode node) {
    if (isBehind(node, primary)) {
      return Optional.empty();
    }
    NodeId writer =
        node.source().filter(id -> isBehind(node, states.apply(id))).orElse(node.self());
    return Optional.of(new Executed(node.self(), node.executed(), allBut(writer)));
  }

  private List<NodeId> allBut(NodeId writer) {
    return servers.members().stream().filter(id -> !id.equals(writer)).toList();
  }

  private static boolean isBehind(MysqlNode node, MysqlNode other) {
    return other.synced().containsAll(node.executed());
  }

  @Override
  public LossCause causeOfFalseAcknowledgment() {
    return LossCause.WRONG_LEADER;
  }

  static List<String> rowOn(MysqlNode node, String key) {
    return DataCopies.copyOf(node.rows().get(key));
  }
}
