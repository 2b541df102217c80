package dev.skew.system.etcd.etcdctl;

import dev.skew.kernel.text.PercentEncoding;

/** A key or value as one word of a {@code chaos} line. */
public final class KeyText {

  private static final int MAX_LENGTH = 1_800;

  private KeyText() {}

  public static String decode(String word) {
    return PercentEncoding.decode(word, MAX_LENGTH);
  }

  /** Whether two such texts fit into one line. */
  static boolean fits(String text) {
    return PercentEncoding.encode(text).length() <= MAX_LENGTH;
  }
}
