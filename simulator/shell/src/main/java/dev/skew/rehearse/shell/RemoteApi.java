package dev.skew.rehearse.shell;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The HTTP API of a simulated program, which real clients call from outside a sandbox. It only
 * reads the run; a change is a line for the shell. Implementations are listed in {@code
 * META-INF/services/dev.skew.rehearse.shell.RemoteApi}.
 */
public interface RemoteApi {

  /** The clock of the clients. All times are in nanoseconds since the Unix epoch. */
  interface Clock {

    long nowNanos();

    /** When the run reached a date of its own calendar. */
    long at(long dateNanos);
  }

  /**
   * A request whose caller is authorized.
   *
   * @param path the decoded segments below the root of the API
   * @param parameters the first value of each one in the query string
   * @param headers the headers, by their names in lower case
   */
  record Request(
      String method,
      List<String> path,
      Map<String, String> parameters,
      Map<String, String> headers,
      String contentType,
      Supplier<byte[]> body) {

    /** Returns an empty string if it is absent. */
    public String parameter(String name) {
      return parameters.getOrDefault(name, "");
    }
  }

  sealed interface Answer {}

  /**
   * A complete response.
   *
   * @param warnings messages that clients show to their user
   */
  record Response(int status, String contentType, String body, List<String> warnings)
      implements Answer {

    public Response(int status, String contentType, String body) {
      this(status, contentType, body, List.of());
    }

    public Response withWarnings(List<String> more) {
      return new Response(
          status, contentType, body, Stream.concat(warnings.stream(), more.stream()).toList());
    }
  }

  /**
   * A line to run in the caller's name. If the server itself fails, it responds with {@link
   * #error}.
   *
   * @param onMade the response once the change is recorded, or was not needed
   * @param onRefused the response if the line has changed nothing, given its error message
   */
  record Change(String line, Supplier<Response> onMade, Function<String, Response> onRefused)
      implements Answer {}

  /**
   * A response that grows with the run.
   *
   * @param next returns what is new since its last call
   */
  record Feed(String contentType, Supplier<Part> next) implements Answer {}

  /**
   * One piece of a feed.
   *
   * @param text empty if nothing is new
   */
  record Part(String text, boolean isLast) {}

  /** The API of one run. It and the functions in its answers run between two steps of the run. */
  interface Server {
    Answer handle(Request request);
  }

  /** The segment of its path below the sandbox. */
  String name();

  Server open(Hosts hosts, Clock clock);

  /** An error in the form that its clients expect. */
  Response error(int status, String message);

  /** The value of the header {@code Warning} with which its clients show a message. */
  static String warning(String message) {
    String printable = message.strip().replaceAll("\\s+", " ").replaceAll("[^ -~]", "?");
    return "299 - \"" + printable.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }

  static List<RemoteApi> all() {
    return ServiceLoader.load(RemoteApi.class, RemoteApi.class.getClassLoader()).stream()
        .map(ServiceLoader.Provider::get)
        .sorted(Comparator.comparing(RemoteApi::name))
        .toList();
  }
}
