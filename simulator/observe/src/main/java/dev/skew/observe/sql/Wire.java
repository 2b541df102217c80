package dev.skew.observe.sql;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The protocol between {@link EngineSession} and {@link EngineMain}. A request is its tag and its
 * arguments. A reply is its tag, the length of its body, and the body: a sequence of value lists.
 */
final class Wire {

  /** The largest reply, which bounds the heap that a result takes in the parent. */
  static final int MAX_REPLY_MEGABYTES = 16;

  static final int MAX_REPLY_BYTES = MAX_REPLY_MEGABYTES << 20;

  enum Request {
    /** Setup statements. Creates the database. */
    OPEN,
    /** A table name, and batches of {@link Cell}s up to an empty one. */
    APPEND,
    /** A statement, its values and a row limit. Replies with column names, types and rows. */
    QUERY,
    /** Runs a query as {@link #QUERY} does, but replies with the number of rows written. */
    COPY,
    CLOSE
  }

  enum Reply {
    OK,
    /** A failure, with DuckDB's error message. */
    FAILED,
    /** A rejection of values, with a message for the user. */
    WRONG_VALUES,
    TOO_LARGE
  }

  enum Cell {
    TEXT,
    NUMBER,
    REAL,
    TRUE,
    FALSE,
    TIME,
    NULL,
    END_OF_ROW
  }

  /** A type of result value; values are sent as text. */
  private record Kind(Class<?> type, Function<String, Object> parser) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind(String.class, text -> text),
          new Kind(Long.class, Long::valueOf),
          new Kind(Double.class, Double::valueOf),
          new Kind(Boolean.class, Boolean::valueOf),
          new Kind(Integer.class, Integer::valueOf),
          new Kind(Short.class, Short::valueOf),
          new Kind(Byte.class, Byte::valueOf),
          new Kind(Float.class, Float::valueOf),
          new Kind(BigInteger.class, BigInteger::new),
          new Kind(BigDecimal.class, BigDecimal::new));

  private static final int NULL = KINDS.size();

  private Wire() {}

  @SuppressWarnings("EnumOrdinal") // Both processes run the same classes.
  static byte tag(Enum<?> value) {
    return (byte) value.ordinal();
  }

  static <T> T readTag(DataInputStream in, T[] tags) throws IOException {
    return tags[checked(in.readUnsignedByte(), tags.length - 1)];
  }

  static void writeText(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static String readText(DataInputStream in) throws IOException {
    return new String(readBytes(in), StandardCharsets.UTF_8);
  }

  static byte[] readBytes(DataInputStream in) throws IOException {
    byte[] bytes = new byte[checked(in.readInt(), MAX_REPLY_BYTES)];
    in.readFully(bytes);
    return bytes;
  }

  /** Writes numbers and booleans as such, and any other value as its text. */
  static void writeValues(DataOutputStream out, List<? extends @Nullable Object> values)
      throws IOException {
    out.writeInt(values.size());
    for (Object value : values) {
      out.writeByte(value == null ? NULL : kindOf(value));
      if (value != null) {
        writeText(out, value.toString());
      }
    }
  }

  static List<@Nullable Object> readValues(DataInputStream in) throws IOException {
    List<@Nullable Object> values = new ArrayList<>();
    for (int left = checked(in.readInt(), MAX_REPLY_BYTES); left > 0; left--) {
      int kind = checked(in.readUnsignedByte(), NULL);
      values.add(kind == NULL ? null : KINDS.get(kind).parser().apply(readText(in)));
    }
    return Collections.unmodifiableList(values);
  }

  private static int kindOf(Object value) {
    for (int kind = 0; kind < KINDS.size(); kind++) {
      if (KINDS.get(kind).type().isInstance(value)) {
        return kind;
      }
    }
    return 0;
  }

  private static int checked(int number, int max) throws StreamCorruptedException {
    if (number < 0 || number > max) {
      throw new StreamCorruptedException("expected 0 to " + max + ", got " + number);
    }
    return number;
  }
}
