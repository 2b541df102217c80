package dev.skew.kernel;

import java.util.List;

/**
 * Writes a trace event as one JSON line: the time in seconds with nine decimals, the kind, then the
 * fields in order. The output does not depend on the locale, clock or hash order.
 *
 * <p>The time is a string, because readers that parse numbers as doubles would lose nanoseconds.
 */
public final class TraceJson implements TraceFields {

  private static final char[] HEX = "0123456789abcdef".toCharArray();
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private final StringBuilder line = new StringBuilder(256);

  /** Returns the event as a line without a line break; valid until the next call. */
  public CharSequence lineOf(long atNanos, TraceEvent event) {
    line.setLength(0);
    line.append("{\"at\":\"");
    appendSeconds(atNanos);
    line.append("\",\"kind\":");
    appendString(event.kind());
    event.describe(this);
    return line.append('}');
  }

  /** Returns only the event's fields, as an object; valid until the next call. */
  public CharSequence fieldsOf(TraceEvent event) {
    line.setLength(0);
    event.describe(this);
    if (line.isEmpty()) {
      return "{}";
    }
    line.setCharAt(0, '{'); // replaces the comma before the first field
    return line.append('}');
  }

  @Override
  public TraceJson put(String name, long value) {
    field(name).append(value);
    return this;
  }

  @Override
  public TraceJson put(String name, String value) {
    field(name);
    appendString(value);
    return this;
  }

  @Override
  public TraceJson put(String name, boolean value) {
    field(name).append(value);
    return this;
  }

  @Override
  public TraceJson putAll(String name, List<?> values) {
    field(name).append('[');
    for (int i = 0; i < values.size(); i++) {
      line.append(i == 0 ? "" : ",");
      if (values.get(i) instanceof Number number) {
        line.append(number.longValue());
      } else {
        appendString(values.get(i).toString());
      }
    }
    line.append(']');
    return this;
  }

  private StringBuilder field(String name) {
    line.append(',');
    appendString(name);
    return line.append(':');
  }

  private void appendSeconds(long nanos) {
    line.append(nanos / NANOS_PER_SECOND).append('.');
    // Adding one second preserves leading zeros; the extra digit is then deleted.
    int point = line.length();
    line.append(NANOS_PER_SECOND + nanos % NANOS_PER_SECOND).deleteCharAt(point);
  }

  /** RFC 8259, section 7; lone surrogates are escaped. */
  private void appendString(String text) {
    line.append('"');
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each == '"' || each == '\\') {
        line.append('\\').append(each);
      } else if (each == '\n') {
        line.append("\\n");
      } else if (each == '\t') {
        line.append("\\t");
      } else if (each < 0x20 || isLoneSurrogate(text, i)) {
        appendEscape(each);
      } else {
        line.append(each);
      }
    }
    line.append('"');
  }

  private void appendEscape(char each) {
    line.append("\\u");
    for (int shift = 12; shift >= 0; shift -= 4) {
      line.append(HEX[(each >> shift) & 0xf]);
    }
  }

  private static boolean isLoneSurrogate(String text, int index) {
    char each = text.charAt(index);
    if (Character.isHighSurrogate(each)) {
      return index + 1 == text.length() || !Character.isLowSurrogate(text.charAt(index + 1));
    }
    return Character.isLowSurrogate(each)
        && (index == 0 || !Character.isHighSurrogate(text.charAt(index - 1)));
  }
}
