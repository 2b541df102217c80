package dev.skew.world.version;

import java.util.Comparator;

/**
 * The version that a deploy rolls out, ordered by deploy number and not by version. A rollback is
 * an older version in a newer revision, as with {@code rollout undo} on a Kubernetes Deployment.
 *
 * @param deploy the cluster's deploy number, from 1; 0 for a node's initial version
 */
public record Revision(int deploy, Version version) implements Comparable<Revision> {

  /** If a deploy has two versions, as a mixed rollback does, all nodes pick the later one. */
  private static final Comparator<Revision> BY_DEPLOY =
      Comparator.comparingInt(Revision::deploy).thenComparing(Revision::version);

  public Revision {
    if (deploy < 0) {
      throw new IllegalArgumentException("deploy must not be negative, got " + deploy);
    }
  }

  /** A node's revision before any deploy. */
  public static Revision initial(Version version) {
    return new Revision(0, version);
  }

  public boolean isNewerThan(Revision other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Revision other) {
    return BY_DEPLOY.compare(this, other);
  }

  @Override
  public String toString() {
    return version + " of deploy " + deploy;
  }
}
