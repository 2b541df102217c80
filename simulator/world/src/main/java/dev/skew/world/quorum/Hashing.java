package dev.skew.world.quorum;

import dev.skew.kernel.Fnv;
import dev.skew.world.version.RowHash;

/** Hashes that are the same on every JVM: FNV-1a, mixed by MurmurHash3's finalizer. */
public final class Hashing {

  private Hashing() {}

  /** The hash of a value, as shown in write logs and conflicts. */
  public static long of(String text) {
    return mix(Fnv.of(text));
  }

  static long combine(long first, long second) {
    return mix(digest(first, second));
  }

  /** Combines two hashes without the final mix. */
  static long digest(long first, long second) {
    return first * Fnv.PRIME + second;
  }

  static long mix(long value) {
    return RowHash.MURMUR3.of(value);
  }
}
