package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;

/** The ways in which a Byzantine node falsifies its responses. */
public enum Untruth implements Keyword {
  /** A wrong value for a version that it holds. */
  VALUE,
  /** The value of an older version, with the newest one's timestamp. */
  STALE,
  /** A wrong hash of rows, when replicas compare their Merkle trees. */
  DIGEST,
  /** A vote for a second candidate in the same term. */
  VOTE
}
