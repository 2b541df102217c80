package dev.skew.serve.http.routing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * An HTTP route and its handler.
 *
 * @param path has variables in braces; a variable ending in dots matches the rest of the path
 * @param access the required authorization
 */
public record Endpoint(HttpMethod method, String path, Access access, Handler handler) {

  public enum Access {
    /** No token is required. */
    PUBLIC,
    /** Requires any role on the server. */
    PERSON,
    /** Requires the trainer role on the server. */
    SERVER,
    /** Requires the admin role, which the server token has. */
    ADMIN,
    /** Requires either role of the sandbox. */
    ON_CALL,
    /** Requires the sandbox's trainer role. */
    TRAINER;

    public Endpoint get(String path, Handler handler) {
      return new Endpoint(HttpMethods.GET, path, this, handler);
    }

    public Endpoint post(String path, Handler handler) {
      return new Endpoint(HttpMethods.POST, path, this, handler);
    }

    /** A route whose body is a JSON object of the given type. */
    public <T> Endpoint post(
        String path, Class<T> type, BiFunction<Call, T, CompletionStage<HttpResponse>> handler) {
      return post(path, call -> call.json(type).thenCompose(body -> handler.apply(call, body)));
    }

    public Endpoint delete(String path, Handler handler) {
      return new Endpoint(HttpMethods.DELETE, path, this, handler);
    }
  }

  @FunctionalInterface
  public interface Handler {
    CompletionStage<HttpResponse> handle(Call call);

    /** The response to any failure on its route, also before it is called. */
    default HttpResponse problem(HttpProblem problem) {
      return Bodies.problem(problem);
    }
  }

  public static final String SANDBOX = "/api/sandboxes/{id}";

  private static final String REST = "...}";

  boolean deletesSandbox() {
    return method.equals(HttpMethods.DELETE) && path.equals(SANDBOX);
  }

  /**
   * Matches a request path.
   *
   * @param segments the decoded segments
   * @return the path variables, or empty if the path does not match
   */
  Optional<Map<String, String>> match(List<String> segments) {
    String[] pattern = path.substring(1).split("/", -1);
    Map<String, String> variables = new HashMap<>();
    for (int i = 0; i < pattern.length; i++) {
      if (pattern[i].endsWith(REST)) {
        String name = pattern[i].substring(1, pattern[i].length() - REST.length());
        variables.put(
            name,
            String.join("/", segments.subList(Math.min(i, segments.size()), segments.size())));
        return segments.size() > i ? Optional.of(variables) : Optional.empty();
      }
      if (i >= segments.size()) {
        return Optional.empty();
      }
      if (pattern[i].startsWith("{")) {
        variables.put(pattern[i].substring(1, pattern[i].length() - 1), segments.get(i));
      } else if (!pattern[i].equals(segments.get(i))) {
        return Optional.empty();
      }
    }
    return pattern.length == segments.size() ? Optional.of(variables) : Optional.empty();
  }

  /** The decoded segments of a path. */
  static List<String> segments(org.apache.pekko.http.javadsl.model.Uri uri) {
    if (uri.path().contains("//")) {
      throw HttpProblem.notFound("the path contains an empty segment (//)");
    }
    List<String> segments = new ArrayList<>();
    uri.pathSegments().forEach(segments::add);
    return segments.isEmpty()
        ? List.of("")
        : segments; // The root path splits into one empty segment.
  }
}
