package dev.skew.world.network;

/**
 * Identifies an overlay, which impairs links.
 *
 * @param number the number, counted from 1, in order of creation
 */
public record OverlayId(int number) implements Comparable<OverlayId> {

  @Override
  public int compareTo(OverlayId other) {
    return Integer.compare(number, other.number);
  }
}
