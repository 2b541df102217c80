package dev.skew.kernel;

/** Draws numbers of events. Large means use the normal approximation, so the cost is bounded. */
public final class Counts {
  /** The mean from which the normal approximation is used. */
  private static final double LARGE = 30;

  private Counts() {}

  /** The probability that all servers are busy in a system without a queue. */
  public static double erlangB(int servers, double offered) {
    if (servers > offered + 8 * StrictMath.sqrt(offered) + 8) { // below one in a billion
      return 0;
    }
    double blocking = 1;
    for (int i = 1; i <= servers; i++) {
      blocking = offered * blocking / (i + offered * blocking);
    }
    return blocking;
  }

  /** The successes among independent trials. One trial uses the stream as {@code nextBoolean}. */
  public static int binomial(RandomSource random, int trials, double probability) {
    if (trials == 1) {
      return random.nextBoolean(probability) ? 1 : 0;
    }
    if (probability > 0.5) {
      return trials - binomial(random, trials, 1 - probability);
    }
    double mean = trials * probability;
    if (mean >= LARGE) {
      return Math.min(trials, normal(random, mean, mean * (1 - probability)));
    }
    if (mean <= 0) {
      return 0;
    }
    double odds = probability / (1 - probability);
    double mass = StrictMath.exp(trials * StrictMath.log1p(-probability));
    int count = 0;
    for (double rest = random.nextDouble() - mass; rest > 0 && count < trials; rest -= mass) {
      mass *= odds * (trials - count) / ++count;
    }
    return count;
  }

  /** The events of a Poisson process in an interval. */
  public static int poisson(RandomSource random, double mean) {
    if (mean >= LARGE) {
      return normal(random, mean, mean);
    }
    double mass = StrictMath.exp(-mean);
    int count = 0;
    for (double rest = random.nextDouble() - mass; rest > 0 && mass > 0; rest -= mass) {
      mass *= mean / ++count;
    }
    return count;
  }

  private static int normal(RandomSource random, double mean, double variance) {
    return (int) Math.max(0, Math.round(mean + StrictMath.sqrt(variance) * random.nextGaussian()));
  }
}
