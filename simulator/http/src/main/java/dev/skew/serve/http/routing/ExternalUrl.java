package dev.skew.serve.http.routing;

import com.typesafe.config.ConfigException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Location;

/**
 * The address at which users reach the server through a proxy.
 *
 * @param origin the scheme, host and port as a browser sends them; empty if there is no proxy
 * @param basePath empty, or a path such as {@code /skew} without a final slash
 */
public record ExternalUrl(String origin, String basePath) {

  static final String SETTING = "skew.http.external-url";

  /** Admits no character that needs escaping in HTML or in a header. */
  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?<origin>https?://([\\w.-]+|\\[[\\da-f:]+])(:\\d{1,5})?)(?<path>(/[\\w~-][\\w.~-]*)*)/*");

  /**
   * Parses the setting, which may be empty.
   *
   * @throws ConfigException if it is invalid
   */
  static ExternalUrl of(String url) {
    if (url.isBlank()) {
      return new ExternalUrl("", "");
    }
    Matcher parts = URL.matcher(url.strip());
    if (!parts.matches()) {
      throw new ConfigException.BadValue(
          SETTING,
          "expected a URL such as https://tools.example.org/skew/, without a user or a query,"
              + " and with only letters, digits and . _ ~ - in its path");
    }
    String origin = parts.group("origin").toLowerCase(Locale.ROOT);
    return new ExternalUrl(
        origin.replaceFirst(origin.startsWith("https") ? ":443$" : ":80$", ""),
        parts.group("path"));
  }

  /** The whole URL, without a final slash. */
  public Optional<String> url() {
    return origin.isEmpty() ? Optional.empty() : Optional.of(origin + basePath);
  }

  /** Removes the base path if the proxy has not done so. */
  List<String> relative(List<String> segments) {
    List<String> base = Stream.of(basePath.split("/", -1)).skip(1).toList();
    if (Collections.indexOfSubList(segments, base) != 0) {
      return segments;
    }
    return segments.size() == base.size()
        ? List.of("")
        : segments.subList(base.size(), segments.size());
  }

  /** Refuses a base path that could not be told from the start of a route. */
  void requireDistinctFrom(List<Endpoint> endpoints) {
    if (!basePath.isEmpty()
        && endpoints.stream().anyMatch(each -> (each.path() + "/").startsWith(basePath + "/"))) {
      throw new ConfigException.BadValue(
          SETTING, basePath + " is one of Skew's own paths; use another one, such as /skew/");
    }
  }

  /** Adds the base path to the location of a new resource. */
  HttpResponse locate(HttpResponse response) {
    return response
        .getHeader("Location")
        .map(
            header ->
                response
                    .removeHeader("Location")
                    .addHeader(Location.create(basePath + header.value())))
        .orElse(response);
  }
}
