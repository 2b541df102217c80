package dev.skew.world.check;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The copies of each key in a data store, as a {@link WriteLedger} reads them. A copy is the list
 * of its values: none for an absent key, and several for siblings.
 */
public interface DataCopies {

  /**
   * A copy that does not count.
   *
   * @param history the history of its server; empty if only the values could show that it has come
   *     back
   */
  record Disregarded(List<String> values, Optional<HistoryMark> history) {}

  /** The copy of a key that has one value, or is absent. */
  static List<String> copyOf(@Nullable String value) {
    return value == null ? List.of() : List.of(value);
  }

  KeySemantics semantics(String key);

  /** Whether the store is between two leaders, so that any of the serving copies may be dropped. */
  default boolean awaitsLeader() {
    return false;
  }

  /** The history of the leader; empty without one. */
  default Optional<HistoryMark> leaderHistory() {
    return Optional.empty();
  }

  /** The copies that decide what clients get: the leader's, or those of the running replicas. */
  List<List<String>> serving(String key);

  /** What those copies will become without any operator, from hints or unapplied log entries. */
  default List<List<String>> pending(String key) {
    return List.of();
  }

  /** The copies on stopped servers that would count if those servers started. */
  default List<List<String>> stopped(String key) {
    return List.of();
  }

  /** The copies that do not count while another server leads, such as a former primary's. */
  default List<Disregarded> disregarded(String key) {
    return List.of();
  }

  /** The copies in backups, with which an operator can bring a lost write back. */
  default List<Disregarded> backups(String key) {
    return List.of();
  }

  /** Why the store can acknowledge a write of which it has no copy that counts. */
  LossCause causeOfFalseAcknowledgment();

  /** A store whose copies cannot be read, so that none of its writes is found lost. */
  static DataCopies unreadable(KeySemantics semantics) {
    return new DataCopies() {
      @Override
      public KeySemantics semantics(String key) {
        return semantics;
      }

      @Override
      public List<List<String>> serving(String key) {
        return List.of();
      }

      @Override
      public LossCause causeOfFalseAcknowledgment() {
        return LossCause.DISCARDED;
      }
    };
  }
}
