package dev.skew.world.network;

/**
 * netem's {@code reorder PERCENT [CORRELATION] [gap DISTANCE]}: every gap-th packet may be sent
 * immediately, ahead of delayed ones.
 *
 * @param chance the probability that a candidate is sent immediately
 * @param gap every gap-th packet is a candidate; 1 for all
 */
public record Reordering(Chance chance, int gap) {

  public static final Reordering NONE = new Reordering(Chance.NEVER, 1);

  public Reordering {
    if (gap < 1) {
      throw new IllegalArgumentException("reordering gap must be at least 1, got " + gap);
    }
  }

  public static Reordering of(double ratio) {
    return new Reordering(Chance.of(ratio), 1);
  }
}
