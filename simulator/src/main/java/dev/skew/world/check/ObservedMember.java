package dev.skew.world.check;

import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** The last observed state of one consensus node. */
final class ObservedMember {

  final NodeId node;
  long incarnation = -1;
  long term;
  boolean leader;
  long commit;
  @Nullable Object log;
  long lastIndex;

  /** The terms of its log entries, used to find where the log was truncated. */
  final EntryWindow terms;

  ObservedMember(NodeId node, int window) {
    this.node = node;
    this.terms = new EntryWindow(window, 1);
  }
}
