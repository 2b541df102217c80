package dev.skew.system.postgres.engine;

import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A branch of the WAL. Each promotion starts one.
 *
 * @param startLsn where it leaves its parent
 * @param startCommits the commits of clients up to that position
 * @param promoted the server that started it
 * @param wallNanos when, on that server's clock
 */
public record Timeline(
    int id,
    @Nullable Timeline parent,
    long startLsn,
    long startCommits,
    NodeId promoted,
    long wallNanos) {

  /** Whether a position on another timeline is part of this one's history. */
  public boolean contains(Timeline other, long lsn) {
    return equals(other) || (parent != null && lsn <= startLsn && parent.contains(other, lsn));
  }

  /** The timeline of its history that a position belongs to. */
  Timeline at(long lsn) {
    return parent == null || lsn >= startLsn ? this : parent.at(lsn);
  }

  /** All timelines of its history, oldest first. */
  public List<Timeline> history() {
    List<Timeline> history = new ArrayList<>();
    for (Timeline each = this; each != null; each = each.parent) {
      history.add(0, each);
    }
    return history;
  }
}
