package dev.skew.serve.http;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/**
 * One thing that can be asked.
 *
 * @param path with its variables in braces; one with dots at the end takes the rest of a path
 * @param access who may ask
 */
record Endpoint(HttpMethod method, String path, Access access, Handler handler) {

  /** Who may ask. */
  enum Access {
    /** Everybody, also who has no token. */
    ANYBODY,
    /** Whoever may use the server. */
    SERVER,
    /** Both roles of a sandbox. */
    ON_CALL,
    /** The trainer of a sandbox alone. */
    TRAINER
  }

  /** Answers a call. */
  @FunctionalInterface
  interface Handler {
    CompletionStage<HttpResponse> handle(Call call);
  }

  private static final String REST = "...}";

  /**
   * Compares a path with this endpoint's.
   *
   * @param segments decoded
   * @return the variables' values; empty where it is another path
   */
  Optional<Map<String, String>> match(List<String> segments) {
    String[] own = path.substring(1).split("/", -1);
    Map<String, String> variables = new HashMap<>();
    for (int i = 0; i < own.length; i++) {
      if (own[i].endsWith(REST)) {
        String name = own[i].substring(1, own[i].length() - REST.length());
        variables.put(
            name,
            String.join("/", segments.subList(Math.min(i, segments.size()), segments.size())));
        return segments.size() > i ? Optional.of(variables) : Optional.empty();
      }
      if (i >= segments.size()) {
        return Optional.empty();
      }
      if (own[i].startsWith("{")) {
        variables.put(own[i].substring(1, own[i].length() - 1), segments.get(i));
      } else if (!own[i].equals(segments.get(i))) {
        return Optional.empty();
      }
    }
    return own.length == segments.size() ? Optional.of(variables) : Optional.empty();
  }

  /** The decoded segments of a path. */
  static List<String> segments(org.apache.pekko.http.javadsl.model.Uri uri) {
    if (uri.path().contains("//")) {
      throw new Problem(StatusCodes.NOT_FOUND, "the path contains an empty segment (//)");
    }
    List<String> segments = new ArrayList<>();
    uri.pathSegments().forEach(segments::add);
    return segments.isEmpty() ? List.of("") : segments; // as a path without variables splits
  }
}
