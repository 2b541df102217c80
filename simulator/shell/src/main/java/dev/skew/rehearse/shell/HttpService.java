package dev.skew.rehearse.shell;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A simulated program that answers {@code curl}. */
public interface HttpService {

  /**
   * A request.
   *
   * @param node the target server; null for Prometheus and Alertmanager
   * @param parameters the parameters of the query string and of a form, decoded
   * @param body the body, as sent; empty if there is none
   */
  record Request(
      @Nullable NodeId node,
      String method,
      String path,
      Map<String, List<String>> parameters,
      String body) {
    public Request(
        @Nullable NodeId node, String method, String path, Map<String, List<String>> parameters) {
      this(node, method, path, parameters, "");
    }
  }

  record Response(int status, String contentType, String body) {

    public static final Response NOT_FOUND = text(404, "404 page not found\n");

    public static Response text(int status, String body) {
      return new Response(status, "text/plain; charset=utf-8", body);
    }

    public static Response json(int status, String body) {
      return new Response(status, "application/json", body);
    }

    /** The error page of nginx. */
    public static Response ofProxy(int status) {
      String title =
          status
              + " "
              + reason(status)
                  .replace("Service Un", "Service Temporarily Un")
                  .replace("Timeout", "Time-out");
      return new Response(
          status,
          "text/html",
          "<html>\r\n<head><title>%1$s</title></head>\r\n<body>\r\n<center><h1>%1$s</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n"
              .formatted(title));
    }

    public static String reason(int status) {
      return switch (status) {
        case 200 -> "OK";
        case 202 -> "Accepted";
        case 308 -> "Permanent Redirect";
        case 400 -> "Bad Request";
        case 401 -> "Unauthorized";
        case 403 -> "Forbidden";
        case 404 -> "Not Found";
        case 405 -> "Method Not Allowed";
        case 411 -> "Length Required";
        case 412 -> "Precondition Failed";
        case 422 -> "Unprocessable Entity";
        case 429 -> "Too Many Requests";
        case 500 -> "Internal Server Error";
        case 501 -> "Not Implemented";
        case 502 -> "Bad Gateway";
        case 503 -> "Service Unavailable";
        case 504 -> "Gateway Timeout";
        default -> "";
      };
    }
  }

  /** The validity of a TLS certificate, as dates in nanoseconds. */
  record Certificate(long notBeforeNanos, long notAfterNanos) {}

  /** The role of its servers, or its host name if it runs beside the cluster. */
  String name();

  /** The port on which its servers answer, if it is not their metrics port. */
  default OptionalInt port() {
    return OptionalInt.empty();
  }

  /** Returns empty for a path that is not simulated. */
  Optional<Response> handle(ToolSpec.Session session, Request request);

  /**
   * Handles a request that can take time or change the cluster through {@link Acts}.
   *
   * @param then continues with the response; empty for a path that is not simulated
   */
  default Turn exchange(
      ToolSpec.Session session, Request request, Function<Optional<Response>, Turn> then) {
    return then.apply(handle(session, request));
  }

  /** The server's certificate, if it uses TLS. */
  default Optional<Certificate> certificate(ToolSpec.Session session, NodeId node) {
    return Optional.empty();
  }
}
