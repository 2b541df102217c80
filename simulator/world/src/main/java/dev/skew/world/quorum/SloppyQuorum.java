package dev.skew.world.quorum;

import java.util.Arrays;

/** The sloppy quorum: live nodes further along the ring replace suspect replicas. */
final class SloppyQuorum {

  private SloppyQuorum() {}

  /** Replaces a write's suspect targets with fallback nodes, while live ones are available. */
  static void replaceSuspects(WriteOperation write, HashRing ring, FailureDetector liveness) {
    int[] replicas = write.targets;
    int[] targets = replicas.clone();
    int[] hintTargets = new int[replicas.length];
    int[] walk = new int[0];
    int next = replicas.length;
    for (int i = 0; i < replicas.length; i++) {
      hintTargets[i] = -1;
      if (!liveness.isSuspect(replicas[i])) {
        continue;
      }
      walk = walk.length == 0 ? ring.walk(write.range, ring.size()) : walk;
      while (next < walk.length && liveness.isSuspect(walk[next])) {
        next++;
      }
      if (next < walk.length) {
        targets[i] = walk[next++];
        hintTargets[i] = replicas[i];
      }
    }
    write.targets = targets;
    write.hintTarget = hintTargets;
  }

  /** The targets of a read: the first N live nodes along the ring. */
  static int[] firstLive(int range, int copies, HashRing ring, FailureDetector liveness) {
    int[] found = new int[copies];
    int count = 0;
    int[] walk = ring.walk(range, ring.size());
    for (int i = 0; i < walk.length && count < copies; i++) {
      if (!liveness.isSuspect(walk[i])) {
        found[count++] = walk[i];
      }
    }
    return Arrays.copyOf(found, count);
  }
}
