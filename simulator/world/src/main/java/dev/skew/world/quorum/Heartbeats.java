package dev.skew.world.quorum;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable gossip snapshot of the newest heartbeat of every node. It is a dense array by ring
 * position, because every node is eventually known.
 */
final class Heartbeats {

  private final int[] beats;
  private final int known;

  /**
   * @param beats the beats, by ring position, 0 for an unknown node; must not be modified afterward
   */
  Heartbeats(int[] beats) {
    int count = 0;
    for (int beat : beats) {
      count += -beat >>> (Integer.SIZE - 1); // 1 for every heartbeat above 0
    }
    this.beats = beats;
    this.known = count;
  }

  /** A node's heartbeat, which increases across restarts; 0 if unknown. */
  int of(int place) {
    return beats[place];
  }

  /** The number of known nodes. */
  int known() {
    return known;
  }

  /**
   * Merges newer heartbeats into {@code newest}. About half are newer, unpredictably, so the loop
   * is branch-free and uses ints, which vectorize 16 at a time.
   *
   * @param updatedAt set to {@code now} where a heartbeat was newer
   */
  void mergeInto(int[] newest, int[] updatedAt, int now) {
    for (int place = 0; place < newest.length; place++) {
      int newerMask = (newest[place] - beats[place]) >> (Integer.SIZE - 1); // all ones or zero
      newest[place] = Math.max(newest[place], beats[place]);
      updatedAt[place] = (now & newerMask) | (updatedAt[place] & ~newerMask);
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Heartbeats that && Arrays.equals(beats, that.beats);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(beats);
  }

  @Override
  public String toString() {
    return Arrays.toString(beats);
  }
}
