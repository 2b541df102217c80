package dev.skew.world.quorum;

/** An external observer of the data of one node. It must not affect the node. */
public interface RowObserver {

  RowObserver NONE = new RowObserver() {};

  /** The node has a new row for a key. */
  default void onStored(KeyedRow keyed) {}

  /** The node has dropped its row of a key, or a hint for the key. */
  default void onDropped(String key) {}
}
