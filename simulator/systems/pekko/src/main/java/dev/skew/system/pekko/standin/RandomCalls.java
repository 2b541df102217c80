package dev.skew.system.pekko.standin;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Draws from the random numbers of the current process. */
public final class RandomCalls {

  private static final long VERSION_MASK = 0xf000L;
  private static final long VERSION_4 = 0x4000L;

  private RandomCalls() {}

  @Replaces({Math.class, StrictMath.class})
  public static double random() {
    return ProcessRandom.current().nextDouble();
  }

  @Replaces(UUID.class)
  public static UUID randomUUID() {
    long high = (ProcessRandom.current().nextLong() & ~VERSION_MASK) | VERSION_4;
    long low = (ProcessRandom.current().nextLong() >>> 2) | Long.MIN_VALUE;
    return new UUID(high, low);
  }

  @Replaces(Collections.class)
  public static void shuffle(List<?> list) {
    Collections.shuffle(list, ProcessRandom.current());
  }

  @Replaces(RandomGenerator.class)
  public static RandomGenerator getDefault() {
    return ProcessRandom.current();
  }

  @Replaces(SecureRandom.class)
  public static SecureRandom getInstanceStrong() {
    return new ProcessSecureRandom();
  }

  @Replaces(SecureRandom.class)
  public static SecureRandom getInstance(String algorithm) {
    return new ProcessSecureRandom();
  }

  /** The argument for a constructor that would otherwise choose its own seed. */
  public static long seed() {
    return ProcessRandom.current().nextLong();
  }
}
