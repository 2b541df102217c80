package dev.skew.system.mysql.cluster;

import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.check.DataCopies;
import dev.skew.world.check.KeySemantics;
import dev.skew.world.check.LossCause;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.function.Function;

/**
 * The rows of a key on the MySQL servers. Only the primary's row counts while the primary runs.
 *
 * @param states the state of each server, which is also readable while the server is down
 */
record MysqlCopies(ReplicationObservation servers, Function<NodeId, MysqlNode> states)
    implements DataCopies {

  @Override
  public KeySemantics semantics(String key) {
    return KeySemantics.REGISTER;
  }

  @Override
  public List<List<String>> serving(String key) {
    MysqlNode primary = servers.node(servers.primary());
    return primary == null
        ? servers.liveNodes().map(node -> rowOn(node, key)).toList()
        : List.of(rowOn(primary, key));
  }

  @Override
  public List<List<String>> stopped(String key) {
    return servers.node(servers.primary()) == null
        ? List.of(rowOn(states.apply(servers.primary()), key))
        : List.of();
  }

  @Override
  public List<List<String>> disregarded(String key) {
    return servers.members().stream()
        .filter(member -> !member.equals(servers.primary()))
        .map(member -> rowOn(states.apply(member), key))
        .toList();
  }

  @Override
  public LossCause causeOfFalseAcknowledgment() {
    return LossCause.WRONG_LEADER;
  }

  private static List<String> rowOn(MysqlNode node, String key) {
    String value = node.rows().get(key);
    return value == null ? List.of() : List.of(value);
  }
}
