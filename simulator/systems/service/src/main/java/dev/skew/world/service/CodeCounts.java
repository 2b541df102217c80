package dev.skew.world.service;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** The number of responses with each HTTP status code. */
final class CodeCounts {
  /**
   * The status codes, in the order of their first occurrence, which nearly always puts 200 first.
   */
  private int[] codes = new int[0];

  private long[] counts = new long[0];

  void add(int code, int count) {
    int index = indexOf(code);
    if (index == codes.length) {
      codes = Arrays.copyOf(codes, index + 1);
      counts = Arrays.copyOf(counts, index + 1);
      codes[index] = code;
    }
    counts[index] += count;
  }

  long get(int code) {
    int index = indexOf(code);
    return index == codes.length ? 0 : counts[index];
  }

  /** The codes that have occurred. */
  SortedMap<Integer, Long> byCode() {
    SortedMap<Integer, Long> all = new TreeMap<>();
    for (int i = 0; i < codes.length; i++) {
      all.put(codes[i], counts[i]);
    }
    return all;
  }

  private int indexOf(int code) {
    int index = 0;
    while (index < codes.length && codes[index] != code) {
      index++;
    }
    return index;
  }
}
