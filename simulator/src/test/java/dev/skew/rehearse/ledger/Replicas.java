package dev.skew.rehearse.ledger;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** The raw data of a store's servers. */
interface Replicas {

  /** Stands for the value of a key that has none. */
  String ABSENT = "(absent)";

  /**
   * What a server has for a key.
   *
   * @param place a hint, or a server's data, which is a new place after it has been replaced
   */
  record Copy(String place, List<String> values, Standing standing) {}

  /**
   * All the data of a server.
   *
   * @param contents equal for equal rows, and so for two servers at the same point of one history
   * @param takesWrites whether the server acts as a leader
   * @param isAstray whether it neither is nor follows the leader that counts
   * @param isLagging whether the leader has had the same contents
   * @param isMixed whether its new values come from another history than its old ones
   * @param authorContents the contents of the table on which its new values were first written, if
   *     that is another one
   */
  record Table(
      String place,
      int contents,
      boolean takesWrites,
      boolean isAstray,
      boolean isLagging,
      boolean isMixed,
      Optional<Integer> authorContents) {

    /** The contents of a table without rows. An erased table has them too. */
    static final int EMPTY = 0;
  }

  /** What a copy means for the fate of a write. */
  enum Standing {
    /** Clients can get it: from the leader, or without a leader from a running server. */
    SERVING,
    /** A running server has it in a hint, or in a log that it has yet to apply. */
    WAITING,
    /** It is on the disk of a stopped server. */
    STOPPED,
    /** Another server leads, so it does not count. */
    OVERRULED
  }

  /** Reads the servers' state again, and returns whether it has changed. */
  boolean refresh();

  List<Copy> copiesOf(String key);

  /** Whether the store needs a leader, and has none. */
  default boolean awaitsLeader() {
    return false;
  }

  /** Empty if there is no leader. */
  default Optional<NodeId> leader() {
    return Optional.empty();
  }

  /** The servers of a store with a leader. */
  default List<Table> tables() {
    return List.of();
  }

  /** Whether a deletion removes only the values that its client has seen. */
  default boolean deletesOnlySeenValues(String key) {
    return false;
  }
}
