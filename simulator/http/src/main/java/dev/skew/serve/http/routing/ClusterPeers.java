package dev.skew.serve.http.routing;

import dev.skew.serve.sandbox.SandboxException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.model.ws.Message;
import org.apache.pekko.http.javadsl.model.ws.WebSocketRequest;
import org.apache.pekko.http.javadsl.model.ws.WebSocketUpgrade;
import org.apache.pekko.http.javadsl.model.ws.WebSocketUpgradeResponse;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Flow;

/**
 * Forwards requests to the cluster members that host their sandboxes.
 *
 * @param url the base URL at which other members reach this server; empty if standalone
 */
public record ClusterPeers(ActorSystem<?> system, String url) {

  /** Prevents forwarding loops. */
  private static final String FORWARDED_HEADER = "X-Skew-Passed-On";

  private static final String ORIGINAL_HOST_HEADER = "X-Skew-Original-Host";

  /**
   * Hop-by-hop headers, and headers that this server has checked: the next one would compare the
   * origin with its own address.
   */
  private static final Set<String> DROPPED_HEADERS =
      Set.of("host", "origin", "connection", "expect", "timeout-access", "upgrade");

  /** The Host header that the client sent, also if another member has forwarded its request. */
  public static String originalHost(HttpRequest request) {
    return request
        .getHeader(ORIGINAL_HOST_HEADER)
        .or(() -> request.getHeader("Host"))
        .map(HttpHeader::value)
        .orElse("");
  }

  boolean isStandalone() {
    return url.isEmpty();
  }

  /** Whether this server is standalone or its cluster status is up. */
  public boolean isMember() {
    return isStandalone() || Cluster.get(system).selfMember().status().equals(MemberStatus.up());
  }

  boolean isSelf(String server) {
    return server.equals(url);
  }

  /** Forwards a request, streaming both bodies. */
  CompletionStage<HttpResponse> forward(HttpRequest request, String server) {
    if (request.getHeader(FORWARDED_HEADER).isPresent()) {
      throw new HttpProblem(
          StatusCodes.MISDIRECTED_REQUEST,
          "the sandbox runs on " + server + "; send the request there");
    }
    Uri to = Uri.create(server);
    Uri uri = request.getUri().scheme(to.getScheme()).host(to.host()).port(to.getPort());
    List<HttpHeader> headers =
        Stream.concat(
                StreamSupport.stream(request.getHeaders().spliterator(), false)
                    .filter(header -> !DROPPED_HEADERS.contains(header.lowercaseName()))
                    .filter(header -> !header.lowercaseName().startsWith("sec-websocket-")),
                Stream.of(
                    RawHeader.create(FORWARDED_HEADER, url),
                    RawHeader.create(ORIGINAL_HOST_HEADER, originalHost(request))))
            .toList();
    return request
        .getAttribute(AttributeKeys.webSocketUpgrade)
        .map(upgrade -> forwardWebSocket(upgrade, uri, headers))
        .orElseGet(
            () ->
                Http.get(system)
                    .singleRequest(
                        request
                            .withUri(uri)
                            .withHeaders(headers)
                            .withEntity((RequestEntity) request.entity().withoutSizeLimit())))
        .exceptionally(
            failure -> {
              throw HttpProblem.unavailable(
                  "the server that runs the sandbox did not respond and the outcome is unknown;"
                      + " retry, using the same id for a command");
            })
        .thenApply(this::requireNotMoved);
  }

  /** Accepts a WebSocket once the other server has, and relays messages in both directions. */
  private CompletionStage<HttpResponse> forwardWebSocket(
      WebSocketUpgrade upgrade, Uri uri, List<HttpHeader> headers) {
    WebSocketRequest request =
        WebSocketRequest.create(uri.scheme(uri.getScheme().equals("https") ? "wss" : "ws"));
    for (HttpHeader each : headers) {
      request = request.addHeader(each);
    }
    Pair<CompletionStage<WebSocketUpgradeResponse>, Flow<Message, Message, NotUsed>> upstream =
        Http.get(system).webSocketClientFlow(request).preMaterialize(system);
    return upstream
        .first()
        .thenApply(
            response ->
                response.isValid()
                    ? upgrade.handleMessagesWith(upstream.second())
                    : response.response());
  }

  private HttpResponse requireNotMoved(HttpResponse response) {
    if (response.status().equals(StatusCodes.MISDIRECTED_REQUEST)) {
      response.discardEntityBytes(system);
      throw new SandboxException(
          SandboxException.Kind.MOVED, "the sandbox is moving to another server; retry");
    }
    return response;
  }
}
