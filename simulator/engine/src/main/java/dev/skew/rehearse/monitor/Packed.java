package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A compact encoding without versions or checks, for data that the same build reads again. */
public final class Packed {
  // Numbers are in LEB128: seven bits per byte, the lowest first, and a bit that says more follow.
  private static final int BITS_PER_BYTE = 7;
  private static final long VALUE_MASK = 0x7f;
  private static final int MORE_FOLLOW = 0x80;
  private static final int MAX_NUMBER_BYTES = 10;

  private Packed() {}

  /** Writes numbers with a variable length, and a repeated text as its index. */
  public static final class Out {
    private final Map<String, Integer> texts = new HashMap<>(); // never iterated
    private byte[] bytes = new byte[64];
    private int length;

    public Out number(long value) {
      if (length + MAX_NUMBER_BYTES > bytes.length) {
        bytes = Arrays.copyOf(bytes, 2 * bytes.length);
      }
      long rest = value;
      for (; (rest & ~VALUE_MASK) != 0; rest >>>= BITS_PER_BYTE) {
        bytes[length++] = (byte) (rest | MORE_FOLLOW);
      }
      bytes[length++] = (byte) rest;
      return this;
    }

    public Out text(String text) {
      Integer known = texts.putIfAbsent(text, texts.size());
      if (known != null) {
        return number(known);
      }
      number(texts.size() - 1L).number(text.length());
      for (int i = 0; i < text.length(); i++) {
        number(text.charAt(i));
      }
      return this;
    }

    public <T> Out list(Collection<T> items, Consumer<T> item) {
      number(items.size());
      items.forEach(item);
      return this;
    }

    public Out decimal(double value) {
      return number(Long.reverseBytes(Double.doubleToRawLongBits(value)));
    }

    public <T> Out optional(Optional<T> value, Consumer<T> item) {
      return list(value.stream().toList(), item);
    }

    public Out flag(boolean value) {
      return number(value ? 1 : 0);
    }

    public Out labels(Labels labels) {
      number(labels.size());
      labels.forEach((name, value) -> text(name).text(value));
      return this;
    }

    public void bytes(byte[] more) {
      number(more.length);
      if (length + more.length > bytes.length) {
        bytes = Arrays.copyOf(bytes, 2 * (length + more.length));
      }
      System.arraycopy(more, 0, bytes, length, more.length);
      length += more.length;
    }

    public byte[] toBytes() {
      return Arrays.copyOf(bytes, length);
    }
  }

  /** Reads values in the order in which they were written. */
  public static final class In {
    private final List<String> texts = new ArrayList<>();
    private final byte[] bytes;
    private int position;

    public In(byte[] bytes) {
      this.bytes = bytes;
    }

    public long number() {
      long value = 0;
      for (int shift = 0; ; shift += BITS_PER_BYTE) {
        byte next = bytes[position++];
        value |= (next & VALUE_MASK) << shift;
        if ((next & MORE_FOLLOW) == 0) {
          return value;
        }
      }
    }

    public int count() {
      return (int) number();
    }

    public String text() {
      int index = count();
      if (index == texts.size()) {
        char[] text = new char[count()];
        for (int i = 0; i < text.length; i++) {
          text[i] = (char) number();
        }
        texts.add(new String(text));
      }
      return texts.get(index);
    }

    public <T> List<T> list(Supplier<T> item) {
      List<T> items = new ArrayList<>();
      for (int left = count(); left > 0; left--) {
        items.add(item.get());
      }
      return items;
    }

    public double decimal() {
      return Double.longBitsToDouble(Long.reverseBytes(number()));
    }

    public <T> Optional<T> optional(Supplier<T> item) {
      return list(item).stream().findFirst();
    }

    public boolean flag() {
      return number() != 0;
    }

    public Labels labels() {
      String[] pairs = new String[2 * count()];
      Arrays.setAll(pairs, i -> text());
      return Labels.of(pairs);
    }

    public byte[] bytes() {
      int size = count();
      position += size;
      return Arrays.copyOfRange(bytes, position - size, position);
    }
  }
}
