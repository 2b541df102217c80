package dev.skew.system.store;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.kv.Consistency;

/** How many replicas must answer one request, as in Cassandra. */
enum ConsistencyLevel implements Keyword {
  ONE,
  TWO,
  THREE,
  QUORUM,
  ALL;

  int replicasOf(int copies) {
    return switch (this) {
      case ONE -> 1;
      case TWO -> 2;
      case THREE -> 3;
      case QUORUM -> copies / 2 + 1;
      case ALL -> copies;
    };
  }

  /** The strongest level of the history that a read at this level meets. */
  Consistency inHistory(int copies) {
    if (this == ALL) {
      return Consistency.ALL;
    }
    return replicasOf(copies) >= QUORUM.replicasOf(copies) ? Consistency.QUORUM : Consistency.ONE;
  }
}
