package dev.skew.rehearse.scene;

import dev.skew.world.topology.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The replication state inside a server, which monitoring does not see. */
public sealed interface Internals {

  /** Its version of the key that is shown; empty if no key is. */
  Optional<KeyCopy> copy();

  /**
   * A member of a consensus group.
   *
   * @param timer empty for a member that does not campaign, such as a leader
   * @param vote its vote in its current term
   * @param granted the votes that it has counted as a candidate
   * @param terms the latest terms of its log, oldest first
   * @param writes the latest entries of its log that write the key of {@code copy}, oldest first
   */
  record Voter(
      Optional<ElectionTimer> timer,
      Optional<NodeId> vote,
      List<NodeId> granted,
      List<TermRange> terms,
      long lastIndex,
      Optional<KeyCopy> copy,
      List<LoggedWrite> writes)
      implements Internals {}

  /**
   * An entry of a log that writes a key.
   *
   * @param value empty for a deletion
   */
  record LoggedWrite(long index, Optional<String> value) {}

  /** The time until a member campaigns, in whole ticks of its own clock. */
  record ElectionTimer(long remainingNanos, long timeoutNanos) {}

  /** The entries of one term in a log; both indexes are inclusive. */
  record TermRange(long term, long firstIndex, long lastIndex) {}

  /**
   * A replica's version of a key.
   *
   * @param values several for siblings; none if the key is absent or deleted
   * @param stamp the time of the last change, by its writer's clock; empty if the key is absent, or
   *     the system has no such times
   * @param pending the latest values that its log has for the key beyond its commit point, oldest
   *     first
   * @param isReplica false for a node that is not meant to have the key
   */
  record KeyCopy(
      String key,
      List<String> values,
      Optional<Instant> stamp,
      List<String> pending,
      boolean isReplica)
      implements Internals {

    /** A row of a database's table; empty for the empty key. */
    public static Optional<KeyCopy> ofRow(String key, Map<String, String> rows) {
      List<String> values = Stream.ofNullable(rows.get(key)).toList();
      return key.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new KeyCopy(key, values, Optional.empty(), List.of(), /* isReplica= */ true));
    }

    @Override
    public Optional<KeyCopy> copy() {
      return Optional.of(this);
    }
  }

  /**
   * The transactions of a database server.
   *
   * @param received includes those that it has applied
   */
  record Transactions(Optional<NodeId> source, long received, long applied, Optional<KeyCopy> copy)
      implements Internals {}
}
