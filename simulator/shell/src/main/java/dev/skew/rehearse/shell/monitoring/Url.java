package dev.skew.rehearse.shell.monitoring;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of a URL. */
record Url(String scheme, String host, int port, String path, String query) {

  private static final Pattern FORM =
      Pattern.compile(
          "(?:(\\w+)://)?(?:[^/@]*@)?([\\w.-]+)(?::(\\d{1,5}))?(/[^?#\\s]*)?(?:\\?([^#\\s]*))?(?:#.*)?");

  static Optional<Url> parse(String text) {
    Matcher url = FORM.matcher(text);
    if (!url.matches()) {
      return Optional.empty();
    }
    String scheme = Objects.requireNonNullElse(url.group(1), "http").toLowerCase(Locale.ROOT);
    int defaultPort = scheme.equals("https") ? 443 : 80;
    return Optional.of(
        new Url(
            scheme,
            url.group(2),
            url.group(3) == null ? defaultPort : Integer.parseInt(url.group(3)),
            Objects.requireNonNullElse(url.group(4), "/"),
            Objects.requireNonNullElse(url.group(5), "")));
  }

  /** Decodes a query string. As in Go, a malformed pair is ignored. */
  static Map<String, List<String>> parameters(String query) {
    Map<String, List<String>> all = new LinkedHashMap<>();
    for (String pair : query.split("&", -1)) {
      if (!pair.isEmpty() && !pair.matches("(?s).*%(?!\\p{XDigit}{2}).*")) {
        String[] parts = pair.split("=", 2);
        all.computeIfAbsent(decode(parts[0]), name -> new ArrayList<>())
            .add(parts.length == 2 ? decode(parts[1]) : "");
      }
    }
    return all;
  }

  private static String decode(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  String secured() {
    return "https://" + host + path + (query.isEmpty() ? "" : "?" + query);
  }

  boolean isTls() {
    return scheme.equals("https");
  }

  boolean isLoopback() {
    return host.equals("localhost") || host.equals("127.0.0.1");
  }
}
