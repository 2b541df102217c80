package dev.skew.world.quorum;

import dev.skew.world.version.RowHash;

/** Hashes that are the same on every JVM: FNV-1a, mixed by MurmurHash3's finalizer. */
public final class Hashing {

  private static final long OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;

  private Hashing() {}

  /** The hash of a value, as shown in write logs and conflicts. */
  public static long of(String text) {
    long hash = OFFSET_BASIS;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * PRIME;
    }
    return mix(hash);
  }

  static long combine(long first, long second) {
    return mix(digest(first, second));
  }

  /** Combines two hashes without the final mix. */
  static long digest(long first, long second) {
    return first * PRIME + second;
  }

  static long mix(long value) {
    return RowHash.MURMUR3.of(value);
  }
}
