package dev.skew.kernel;

/** The 64-bit hash FNV-1a, which is the same on every JVM. */
public final class Fnv {
  public static final long OFFSET_BASIS = 0xcbf29ce484222325L;
  public static final long PRIME = 0x100000001b3L;

  private Fnv() {}

  /** The hash of the UTF-16 units of a text. */
  public static long of(String text) {
    return fold(OFFSET_BASIS, text);
  }

  /** Continues a hash with more text. */
  public static long fold(long start, String text) {
    long hash = start;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * PRIME;
    }
    return hash;
  }
}
