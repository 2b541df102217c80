package dev.skew.world.replica;

import dev.skew.kernel.text.Keyword;

/** The two threads of a replica (manual 17.2.3). */
public enum ReplicaThread implements Keyword {
  /** The receiver, which fetches the source's log into the relay log. */
  IO,
  /** The applier, which executes the relay log. */
  SQL
}
