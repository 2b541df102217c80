package dev.skew.observe.promql;

import java.util.Arrays;

/**
 * Quotes and unescapes Go string literals. An invalid UTF-8 byte, such as {@code "\xff"}, is kept
 * as the lone surrogate U+DC00 plus its value, which valid text never contains.
 */
public final class Quotes {

  private static final String ESCAPE_LETTERS = "abfnrtv\\'\"";
  private static final String ESCAPED_CHARS = "\u0007\b\f\n\r\t\u000b\\'\"";

  private Quotes() {}

  /** Whether Prometheus 2 accepts a metric name. Others are quoted in Prometheus 3. */
  public static boolean isLegacyMetricName(String name) {
    return Lexer.isLabelName(name.replace(':', '_'));
  }

  public static boolean isLegacyLabelName(String name) {
    return Lexer.isLabelName(name);
  }

  /** Returns the text escaped and in double quotes. */
  public static String quote(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    text.chars().forEach(c -> append(quoted, (char) c));
    return quoted.append('"').toString();
  }

  private static void append(StringBuilder quoted, char c) {
    int simple = ESCAPED_CHARS.indexOf(c);
    if (simple >= 0 && c != '\'') {
      quoted.append('\\').append(ESCAPE_LETTERS.charAt(simple));
    } else if (c >= 0xdc80 && c <= 0xdcff && !endsInHighSurrogate(quoted)) {
      quoted.append("\\x%02x".formatted(c - 0xdc00));
    } else if (c < 0x20 || c == 0x7f) {
      quoted.append("\\x%02x".formatted((int) c));
    } else {
      quoted.append(c);
    }
  }

  private static boolean endsInHighSurrogate(StringBuilder text) {
    return Character.isHighSurrogate(text.charAt(text.length() - 1));
  }

  static boolean isValidUtf8(String text) {
    return text.codePoints().noneMatch(codePoint -> codePoint >= 0xd800 && codePoint < 0xe000);
  }

  /**
   * Resolves the escapes in the body of a non-raw string.
   *
   * @throws IllegalArgumentException for an escape that is invalid in Go
   */
  public static String unescape(String body, char quote) {
    if (body.indexOf('\\') < 0) {
      return body;
    }
    Bytes bytes = new Bytes();
    int position = 0;
    while (position < body.length()) {
      char c = body.charAt(position);
      if (c == '\\') {
        position = escape(body, position + 1, quote, bytes);
      } else {
        int codePoint = body.codePointAt(position);
        bytes.addCharacter(codePoint);
        position += Character.charCount(codePoint);
      }
    }
    return bytes.toText();
  }

  /** Reads the escape after a backslash, and returns the index after it. */
  private static int escape(String body, int position, char quote, Bytes into) {
    if (position == body.length()) {
      throw new IllegalArgumentException("escape sequence not terminated");
    }
    char c = body.charAt(position);
    int simple = ESCAPE_LETTERS.indexOf(c);
    if (simple >= 0) {
      if ((c == '"' || c == '\'') && c != quote) {
        throw unknown(body, position);
      }
      into.addCharacter(ESCAPED_CHARS.charAt(simple));
      return position + 1;
    }
    return switch (c) {
      case 'x' -> number(body, position + 1, 2, 16, into);
      case 'u' -> number(body, position + 1, 4, 16, into);
      case 'U' -> number(body, position + 1, 8, 16, into);
      case '0', '1', '2', '3', '4', '5', '6', '7' -> number(body, position, 3, 8, into);
      default -> throw unknown(body, position);
    };
  }

  private static int number(String body, int from, int digits, int radix, Bytes into) {
    long value = 0;
    for (int i = from; i < from + digits; i++) {
      if (i == body.length()) {
        throw new IllegalArgumentException("escape sequence not terminated");
      }
      int digit = Character.digit(body.charAt(i), radix);
      if (digit < 0) {
        throw new IllegalArgumentException(
            "illegal character " + describeChar(body, i) + " in escape sequence");
      }
      value = value * radix + digit;
    }
    boolean isByte = digits < 4;
    boolean isSurrogate = value >= 0xd800 && value < 0xe000;
    if (isByte ? value > 0xff : value > Character.MAX_CODE_POINT || isSurrogate) {
      throw new IllegalArgumentException("escape sequence is an invalid Unicode code point");
    }
    if (isByte) {
      into.addByte((int) value);
    } else {
      into.addCharacter((int) value);
    }
    return from + digits;
  }

  private static IllegalArgumentException unknown(String body, int position) {
    return new IllegalArgumentException("unknown escape sequence " + describeChar(body, position));
  }

  private static String describeChar(String body, int position) {
    int codePoint = body.codePointAt(position);
    return "U+%04X '%s'".formatted(codePoint, Character.toString(codePoint));
  }

  /** A buffer of characters and raw bytes, decoded as UTF-8 at the end. */
  private static final class Bytes {

    private byte[] bytes = new byte[32];
    private int size;

    void addByte(int value) {
      if (size == bytes.length) {
        bytes = Arrays.copyOf(bytes, 2 * size);
      }
      bytes[size++] = (byte) value;
    }

    void addCharacter(int codePoint) {
      if (codePoint < 0x80) {
        addByte(codePoint);
        return;
      }
      int continuationBytes = continuationBytesOf(codePoint);
      addByte(
          ((0xff00 >> (continuationBytes + 1)) & 0xff) | (codePoint >> (6 * continuationBytes)));
      for (int i = continuationBytes - 1; i >= 0; i--) {
        addByte(0x80 | ((codePoint >> (6 * i)) & 0x3f));
      }
    }

    private static int continuationBytesOf(int codePoint) {
      if (codePoint < 0x800) {
        return 1;
      }
      return codePoint < 0x10000 ? 2 : 3;
    }

    String toText() {
      StringBuilder text = new StringBuilder(size);
      int position = 0;
      while (position < size) {
        int length = lengthOf(at(position));
        int codePoint = length == 0 ? -1 : codePointAt(position, length);
        if (codePoint < 0) {
          text.append((char) (0xdc00 + at(position)));
          position++;
        } else {
          text.appendCodePoint(codePoint);
          position += length;
        }
      }
      return text.toString();
    }

    private int at(int position) {
      return position < size ? bytes[position] & 0xff : 0;
    }

    /** Returns the length of a sequence from its first byte, or 0 if that is not a leading byte. */
    private static int lengthOf(int first) {
      if (first < 0x80) {
        return 1;
      }
      if (first < 0xc2 || first > 0xf4) {
        return 0;
      }
      if (first < 0xe0) {
        return 2;
      }
      return first < 0xf0 ? 3 : 4;
    }

    /** Returns the code point, or -1 for an invalid or overlong sequence. */
    private int codePointAt(int position, int length) {
      if (length == 1) {
        return at(position);
      }
      int codePoint = at(position) & (0xff >> (length + 1));
      for (int i = 1; i < length; i++) {
        if ((at(position + i) & 0xc0) != 0x80) {
          return -1;
        }
        codePoint = (codePoint << 6) | (at(position + i) & 0x3f);
      }
      int min =
          switch (length) {
            case 2 -> 0x80;
            case 3 -> 0x800;
            default -> 0x10000;
          };
      boolean isSurrogate = codePoint >= 0xd800 && codePoint < 0xe000;
      return codePoint < min || codePoint > Character.MAX_CODE_POINT || isSurrogate
          ? -1
          : codePoint;
    }
  }
}
