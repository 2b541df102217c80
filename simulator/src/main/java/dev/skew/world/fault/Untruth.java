package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;

/** What a Byzantine node tells its peers instead of the truth. */
public enum Untruth implements Keyword {
  /** Another value for a version that it holds. */
  VALUE,
  /** The value of an older version, signed with the newest one's timestamp. */
  STALE,
  /** Another hash of rows than they have, when replicas compare their hash trees. */
  DIGEST,
  /** That it votes for a candidate, when it has voted for another one in that term. */
  VOTE
}
