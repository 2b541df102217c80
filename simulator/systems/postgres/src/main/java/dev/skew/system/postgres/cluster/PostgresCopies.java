package dev.skew.system.postgres.cluster;

import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Timeline;
import dev.skew.system.postgres.engine.WalRecord;
import dev.skew.world.check.DataCopies;
import dev.skew.world.check.HistoryMark;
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

  /** The end of the WAL that a server has flushed. */
  private record Position(Timeline timeline, long lsn) implements HistoryMark {

    @Override
    public boolean includes(HistoryMark other) {
      Position earlier = (Position) other;
      return earlier.lsn <= lsn && timeline.contains(earlier.timeline, earlier.lsn);
    }
  }

  @Override
  public boolean awaitsLeader() {
    return servers.authority().isEmpty();
  }

  @Override
  public Optional<HistoryMark> leaderHistory() {
    return servers.authority().flatMap(this::historyOf);
  }

  @Override
  public KeySemantics semantics(String key) {
    return KeySemantics.REGISTER;
  }

  @Override
  public List<List<String>> serving(String key) {
    Optional<NodeId> primary = servers.authority();
    return primary.isPresent()
        ? List.of(rowOn(primary.get(), key))
        : hosts(/* isRunning= */ true).map(host -> rowOn(host, key)).toList();
  }

  @Override
  public List<List<String>> pending(String key) {
    return awaitsLeader()
        ? hosts(/* isRunning= */ true).map(host -> rowAfterReplay(host, key)).toList()
        : List.of();
  }

  @Override
  public List<List<String>> stopped(String key) {
    return awaitsLeader()
        ? hosts(/* isRunning= */ false).map(host -> rowAfterReplay(host, key)).toList()
        : List.of();
  }

  @Override
  public List<Disregarded> disregarded(String key) {
    Optional<NodeId> primary = servers.authority();
    return servers.members().stream()
        .filter(host -> primary.isPresent() && !host.equals(primary.get()))
        .map(host -> new Disregarded(rowAfterReplay(host, key), historyOf(host)))
        .toList();
  }

  @Override
  public LossCause causeOfFalseAcknowledgment() {
    return LossCause.WRONG_LEADER;
  }

  private Optional<HistoryMark> historyOf(NodeId host) {
    return servers
        .data(host)
        .map(data -> new Position(data.wal().timeline(), data.wal().flushLsn()));
  }

  private Stream<NodeId> hosts(boolean isRunning) {
    return servers.members().stream()
        .filter(host -> servers.postgres(host).isPresent() == isRunning);
  }

  private List<String> rowOn(NodeId host, String key) {
    return DataCopies.copyOf(
        servers.data(host).map(data -> data.database().rows().get(key)).orElse(null));
  }

  /** The row once the host has applied all of its WAL. */
  List<String> rowAfterReplay(NodeId host, String key) {
    List<String> row = rowOn(host, key);
    for (WalRecord record : servers.data(host).map(DataDirectory::unapplied).orElse(List.of())) {
      if (record.change() instanceof WalRecord.Row change && change.key().equals(key)) {
        row = DataCopies.copyOf(change.value());
      }
    }
    return row;
  }
}
