package dev.skew.kernel.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;

/** Makes any text one word of a {@code chaos} line. */
public final class PercentEncoding {

  private PercentEncoding() {}

  public static String encode(String text) {
    return URLEncoder.encode(text, UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%2F", "/")
        .replaceFirst("^-", "%2D");
  }

  /**
   * Reverses {@link #encode}.
   *
   * @throws IllegalArgumentException if the word is malformed, or longer than the limit
   */
  public static String decode(String word, int maxLength) {
    String text = URLDecoder.decode(word, UTF_8);
    if (encode(text).length() > maxLength) {
      throw new IllegalArgumentException("must be at most " + maxLength + " characters");
    }
    return text;
  }
}
