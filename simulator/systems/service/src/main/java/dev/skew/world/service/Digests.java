package dev.skew.world.service;

import dev.skew.kernel.Fnv;

/** Hashes names to the unit interval and to shards. */
final class Digests {

  private Digests() {}

  /** FNV-1a over UTF-16 units, and the finalizer of MurmurHash3 to spread it. */
  private static long digest(String text) {
    long hash = Fnv.of(text);
    hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
    hash = (hash ^ (hash >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return hash ^ (hash >>> 33);
  }

  /** Maps a text to a number in [0, 1). */
  static double unit(String text) {
    return (digest(text) >>> 11) * 0x1.0p-53;
  }

  /** Maps a text to a number in [0, count). */
  static int slot(String text, int count) {
    return (int) Math.floorMod(digest(text), (long) count);
  }
}
