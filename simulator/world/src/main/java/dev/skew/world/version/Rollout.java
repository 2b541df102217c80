package dev.skew.world.version;

/**
 * One node's view of a rollout. Every beacon carries the newest revision that its sender knows of,
 * so a revision spreads as a simple epidemic (Demers et al., PODC 1987, section 1.3) and reaches
 * all nodes in O(log n) rounds despite message loss.
 *
 * @param running the revision that this node's process was started with
 * @param newest the newest known revision, at least {@code running}
 */
public record Rollout(Revision running, Revision newest) {

  public Rollout {
    if (running.isNewerThan(newest)) {
      throw new IllegalArgumentException(
          "cannot run " + running + " and have heard of no more than " + newest);
    }
  }

  /** The state of a process that has just started. */
  public static Rollout of(Revision running) {
    return new Rollout(running, running);
  }

  /** Merges a peer's newest revision. */
  public Rollout merge(Revision theirs) {
    return theirs.isNewerThan(newest) ? new Rollout(running, theirs) : this;
  }

  /** Whether a peer with this revision is outdated and needs a reply. */
  public boolean isAheadOf(Revision theirs) {
    return newest.isNewerThan(theirs);
  }

  /**
   * Whether the node must adopt another version. A newer revision of the running version does not
   * count, so a rollback cancels a pending adoption.
   */
  public boolean isBehind() {
    return !newest.version().equals(running.version());
  }
}
