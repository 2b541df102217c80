package dev.skew.world.quorum;

/** Maps the ranges of a keyspace to their replicas. */
final class Placement {

  private Placement() {}

  /** The replication factor, capped at the cluster size. */
  static int copies(StoreContext context, int keyspace) {
    return Math.min(context.keyspace(keyspace).replication().copies(), context.ring.size());
  }

  static boolean isReplica(StoreContext context, int keyspace, int range, int place) {
    int[] preference = context.ring.preference(range);
    int copies = copies(context, keyspace);
    for (int i = 0; i < copies; i++) {
      if (preference[i] == place) {
        return true;
      }
    }
    return false;
  }
}
