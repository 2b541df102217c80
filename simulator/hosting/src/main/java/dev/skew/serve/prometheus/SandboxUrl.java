package dev.skew.serve.prometheus;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL at which a real Prometheus reaches a sandbox. The server prints it, and never opens it.
 *
 * @param address the host, and the port if there is one
 * @param path without a final slash
 */
public record SandboxUrl(String scheme, String address, String path) {

  /** Admits no character that needs escaping. Unlike {@code URI}, it allows {@code _} in a host. */
  private static final Pattern URL =
      Pattern.compile(
          "(?<scheme>https?)://(?<address>([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?)(?<path>(/[\\w.~/-]*?)??)/*");

  /** Empty if the text is not an HTTP URL, or has a user, a query or an escape sequence. */
  public static Optional<SandboxUrl> parse(String text) {
    Matcher parts = URL.matcher(text);
    return parts.matches()
        ? Optional.of(
            new SandboxUrl(parts.group("scheme"), parts.group("address"), parts.group("path")))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return scheme + "://" + address + path;
  }
}
