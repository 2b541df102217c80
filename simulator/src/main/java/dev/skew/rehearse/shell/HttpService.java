package dev.skew.rehearse.shell;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A simulated program that answers {@code curl}. A server answers on its metrics port. */
public interface HttpService {

  /**
   * A request.
   *
   * @param node the target server; null for Prometheus and Alertmanager
   * @param parameters of the query string and of a form, decoded
   */
  record Request(
      @Nullable NodeId node, String method, String path, Map<String, List<String>> parameters) {}

  record Response(int status, String contentType, String body) {

    public static final Response NOT_FOUND = text(404, "404 page not found\n");

    public static Response text(int status, String body) {
      return new Response(status, "text/plain; charset=utf-8", body);
    }

    public static Response json(int status, String body) {
      return new Response(status, "application/json", body);
    }
  }

  /** The validity of a TLS certificate, as dates in nanoseconds. */
  record Certificate(long notBeforeNanos, long notAfterNanos) {}

  /** The role of its servers, or its host name if it runs beside the cluster. */
  String name();

  /** Empty for a path that is not simulated. */
  Optional<Response> handle(ToolSpec.Session session, Request request);

  /** The server's certificate, if it uses TLS. */
  default Optional<Certificate> certificate(ToolSpec.Session session, NodeId node) {
    return Optional.empty();
  }
}
