package dev.skew.rehearse.ledger;

import java.util.SplittableRandom;

/** The random choices of one scenario. */
final class Dice {

  private final SplittableRandom random;

  Dice(long seed) {
    random = new SplittableRandom(seed);
  }

  @SafeVarargs
  final <T> T oneOf(T... choices) {
    return choices[below(choices.length)];
  }

  boolean oneIn(int count) {
    return below(count) == 0;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }
}
