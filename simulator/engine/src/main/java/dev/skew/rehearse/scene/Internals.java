package dev.skew.rehearse.scene;

import dev.skew.world.topology.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The replication state inside a server, which monitoring does not see. */
public sealed interface Internals {

  /**
   * A member of a consensus group.
   *
   * @param timer empty for a member that does not campaign, such as a leader
   * @param vote its vote in its current term
   * @param granted the votes that it has counted as a candidate
   * @param terms the latest terms of its log, oldest first
   */
  record Voter(
      Optional<ElectionTimer> timer,
      Optional<NodeId> vote,
      List<NodeId> granted,
      List<TermRange> terms,
      long lastIndex)
      implements Internals {}

  /** The time until a member campaigns, in whole ticks of its own clock. */
  record ElectionTimer(long remainingNanos, long timeoutNanos) {}

  /** The entries of one term in a log; both indexes are inclusive. */
  record TermRange(long term, long firstIndex, long lastIndex) {}

  /**
   * A replica's version of a key.
   *
   * @param values several for siblings; none if the key is absent or deleted
   * @param stamp the time of the last change, by its writer's clock; empty if the key is absent
   */
  record KeyCopy(String key, List<String> values, Optional<Instant> stamp) implements Internals {}

  /**
   * The transactions of a database server.
   *
   * @param received includes those that it has applied
   */
  record Transactions(Optional<NodeId> source, long received, long applied) implements Internals {}
}
