package dev.skew.observe.table;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, compressed run of a column's values. Numbers are stored as offsets from their
 * minimum in as few bytes as the largest needs (frame of reference); texts as indexes into a
 * dictionary.
 */
final class PackedColumn {

  private static final int[] NO_WORDS = {};

  private final int size;
  private final long base;
  private final int width;
  private final byte[] offsets;
  private final String dictionary;
  private final int[] wordEnds;

  private PackedColumn(long[] values, int size, String dictionary, int[] wordEnds) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (int i = 0; i < size; i++) {
      min = Math.min(min, values[i]);
      max = Math.max(max, values[i]);
    }
    this.size = size;
    this.base = min;
    this.width = Long.BYTES - Long.numberOfLeadingZeros(max - min) / Byte.SIZE;
    this.offsets = new byte[size * width];
    this.dictionary = dictionary;
    this.wordEnds = wordEnds;
    for (int part = 0; part < width; part++) {
      for (int i = 0; i < size; i++) {
        offsets[part * size + i] = (byte) ((values[i] - min) >>> (part * Byte.SIZE));
      }
    }
  }

  static PackedColumn ofNumbers(long[] values, int size) {
    return new PackedColumn(values, size, "", NO_WORDS);
  }

  /** Index 0 represents null. */
  static PackedColumn ofTexts(@Nullable String[] texts, int size) {
    Map<String, Integer> known = new HashMap<>(); // never iterated
    StringBuilder dictionary = new StringBuilder();
    int[] ends = new int[size + 1];
    long[] indexes = new long[size];
    for (int i = 0; i < size; i++) {
      String text = texts[i];
      if (i > 0 && Objects.equals(text, texts[i - 1])) {
        indexes[i] = indexes[i - 1];
      } else if (text != null) {
        Integer index = known.get(text);
        if (index == null) {
          index = known.size() + 1;
          known.put(text, index);
          ends[index] = dictionary.append(text).length();
        }
        indexes[i] = index;
      }
    }
    return new PackedColumn(
        indexes, size, dictionary.toString(), Arrays.copyOf(ends, known.size() + 1));
  }

  long[] numbers() {
    long[] values = new long[size];
    Arrays.fill(values, base);
    for (int part = 0; part < width; part++) {
      for (int i = 0; i < size; i++) {
        values[i] += (offsets[part * size + i] & 0xffL) << (part * Byte.SIZE);
      }
    }
    return values;
  }

  @Nullable String[] texts() {
    @Nullable String[] words = new @Nullable String[wordEnds.length];
    for (int i = 1; i < words.length; i++) {
      words[i] = dictionary.substring(wordEnds[i - 1], wordEnds[i]);
    }
    long[] indexes = numbers();
    @Nullable String[] texts = new @Nullable String[size];
    for (int i = 0; i < size; i++) {
      texts[i] = words[(int) indexes[i]];
    }
    return texts;
  }

  long estimatedBytes() {
    return 120L + offsets.length + dictionary.length() + (long) Integer.BYTES * wordEnds.length;
  }
}
