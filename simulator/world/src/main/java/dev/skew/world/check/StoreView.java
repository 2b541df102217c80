package dev.skew.world.check;

import dev.skew.world.topology.NodeId;
import java.util.Collection;
import java.util.List;

/** A read-only, global view of the data on replicas. */
public interface StoreView {

  /** Every key that some replica holds, in a total order. */
  Collection<String> keys();

  /** The live replicas that own a key, in a stable order. */
  List<NodeId> owners(String key);

  /** The live nodes that should eventually hold a key: its owners and their replicas. */
  default List<NodeId> holders(String key) {
    return owners(key);
  }

  /** The ordered values on a replica: none for an absent key, several for siblings. */
  List<String> values(NodeId owner, String key);

  /** The view reflects the writes that were acknowledged by this time, and maybe later ones. */
  default long settledNanos() {
    return Long.MAX_VALUE;
  }

  /** Why a key has no owners. */
  default String whyUnreadable(String key) {
    return "no live replica";
  }

  /** Why the latest writes to a key cannot be judged. */
  default String whyUnsettled(String key) {
    return "replicas had not caught up by the end of the run on " + key;
  }
}
