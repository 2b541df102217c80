package dev.skew.world.quorum;

import dev.skew.world.clock.VectorClock;
import dev.skew.world.quorum.Claim.WriteId;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A replica's versions of one key. Rows are immutable, and those of one key form a semilattice. */
public sealed interface Row permits StampedRow, SiblingRow, CrdtRow {

  /**
   * The least upper bound of both rows: associative, commutative and idempotent. If one row
   * subsumes the other, that instance is returned.
   */
  Row merge(Row other);

  /** The values that a client reads: none for an absent key, several for siblings. */
  List<String> values();

  /** The number of siblings with distinct values. */
  int versionCount();

  /** The distinct indexes of the nodes that wrote the current versions. */
  List<Integer> writers();

  /** Whether the row only records a deletion. */
  boolean isTombstone();

  /** The time of the last change, by the writer's wall clock. */
  long changedAtNanos();

  /** The value that this row has for each write. */
  List<Claim> claims();

  /**
   * Whether the rows have different values for the same write, which proves that one was forged.
   */
  boolean contradicts(Row other);

  /**
   * This row with the other's values for the writes that both have.
   *
   * @param isHearsayOnly whether first-hand values are kept
   */
  Row amendedBy(Row other, boolean isHearsayOnly);

  /**
   * This row with exactly the matching claims marked as hearsay; the same instance if nothing
   * changes.
   */
  Row vouched(Predicate<WriteId> isHearsay);

  /**
   * This row with a false value for its newest write, as a Byzantine node sends it; the same
   * instance if it has no value.
   */
  Row forged(UnaryOperator<String> change);

  /** The causal context of the key; empty under timestamp versioning. */
  default VectorClock clock() {
    return VectorClock.EMPTY;
  }

  /** Equal for equal rows, and almost certainly different otherwise. */
  long hash();

  /** Bytes on the wire and on disk. */
  int sizeBytes();
}
