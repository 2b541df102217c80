package dev.skew.serve.prometheus;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;

/**
 * Decodes UTF-8 names in paths: {@code U__http_2e_status} is {@code http.status} ({@code
 * ValueEncodingEscaping} in {@code common/model}).
 */
final class EscapedName {

  private static final String PREFIX = "U__";

  private static final Pattern ESCAPED =
      Pattern.compile(PREFIX + "(?:[^_]|__|_[0-9a-fA-F]{1,5}_)*");

  private static final Pattern ESCAPE = Pattern.compile("__|_([0-9a-fA-F]{1,5})_");

  private EscapedName() {}

  /** Returns a name unchanged unless all of it is validly escaped. */
  static String decode(String name) {
    if (!ESCAPED.matches(name)) {
      return name;
    }
    String escaped = name.substring(PREFIX.length());
    StringBuilder decoded = new StringBuilder();
    Matcher escape = ESCAPE.matcher(escaped);
    int position = 0;
    while (escape.find()) {
      decoded.append(escaped, position, escape.start());
      String code = escape.group(1);
      decoded.appendCodePoint(code == null ? '_' : Integer.parseInt(code, 16));
      position = escape.end();
    }
    return decoded.append(escaped, position, escaped.length()).toString();
  }
}
