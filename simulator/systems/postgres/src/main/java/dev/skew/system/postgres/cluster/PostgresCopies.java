package dev.skew.system.postgres.cluster;

import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.WalRecord;
import dev.skew.world.check.DataCopies;
import dev.skew.world.check.KeySemantics;
import dev.skew.world.check.LossCause;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rows of a key on the database hosts. Only the primary's row counts while there is a primary.
 * Without one, any host can become the next.
 */
record PostgresCopies(Servers servers) implements DataCopies {

  @Override
  public KeySemantics semantics(String key) {
    return KeySemantics.REGISTER;
  }

  @Override
  public List<List<String>> serving(String key) {
    return servers.isNewestPrimary()
        ? List.of(rowOn(servers.newest(), key))
        : hosts(/* isRunning= */ true).map(host -> rowOn(host, key)).toList();
  }

  @Override
  public List<List<String>> pending(String key) {
    return servers.isNewestPrimary()
        ? List.of()
        : hosts(/* isRunning= */ true).map(host -> rowAfterReplay(host, key)).toList();
  }

  @Override
  public List<List<String>> stopped(String key) {
    return servers.isNewestPrimary()
        ? List.of()
        : hosts(/* isRunning= */ false).map(host -> rowAfterReplay(host, key)).toList();
  }

  @Override
  public List<List<String>> disregarded(String key) {
    return servers.members().stream()
        .filter(host -> !host.equals(servers.newest()))
        .map(host -> rowOn(host, key))
        .toList();
  }

  @Override
  public LossCause causeOfFalseAcknowledgment() {
    return LossCause.WRONG_LEADER;
  }

  private Stream<NodeId> hosts(boolean isRunning) {
    return servers.members().stream()
        .filter(host -> servers.postgres(host).isPresent() == isRunning);
  }

  private List<String> rowOn(NodeId host, String key) {
    Optional<DataDirectory> data = servers.data(host);
    return copyOf(data.map(each -> each.database().rows().get(key)));
  }

  /** The row once the host has applied all of its WAL. */
  List<String> rowAfterReplay(NodeId host, String key) {
    List<String> row = rowOn(host, key);
    for (WalRecord record : servers.data(host).map(DataDirectory::unapplied).orElse(List.of())) {
      if (record.change() instanceof WalRecord.Row change && change.key().equals(key)) {
        row = copyOf(Optional.ofNullable(change.value()));
      }
    }
    return row;
  }

  private static List<String> copyOf(Optional<String> value) {
    return value.isPresent() ? List.of(value.get()) : List.of();
  }
}
