package dev.skew.serve.http;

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
 * The other servers of a cluster, to which requests about their sandboxes are passed on.
 *
 * @param url by which the others reach this server; empty where there are none
 */
record Neighbours(ActorSystem<?> system, String url) {

  /** Keeps two servers that each take the other for the right one from playing ball. */
  private static final String PASSED_ON = "X-Skew-Passed-On";

  /**
   * What belongs to one connection, and what the first server has judged: the next one would
   * compare a page's origin with its own address.
   */
  private static final Set<String> OF_THE_FIRST =
      Set.of("host", "origin", "connection", "expect", "timeout-access", "upgrade");

  /** Whether this is the only server. */
  boolean areNone() {
    return url.isEmpty();
  }

  /** Whether this server belongs to its cluster by now, and still does. */
  boolean isMember() {
    return areNone() || Cluster.get(system).selfMember().status().equals(MemberStatus.up());
  }

  boolean isSelf(String server) {
    return server.equals(url);
  }

  /** Has another server answer; bodies stream through in both directions. */
  CompletionStage<HttpResponse> passOn(HttpRequest request, String server) {
    if (request.getHeader(PASSED_ON).isPresent()) {
      throw new Problem(
          StatusCodes.MISDIRECTED_REQUEST,
          "the sandbox runs on " + server + "; send the request there");
    }
    Uri to = Uri.create(server);
    Uri uri = request.getUri().scheme(to.getScheme()).host(to.host()).port(to.getPort());
    List<HttpHeader> headers =
        Stream.concat(
                StreamSupport.stream(request.getHeaders().spliterator(), false)
                    .filter(header -> !OF_THE_FIRST.contains(header.lowercaseName()))
                    .filter(header -> !header.lowercaseName().startsWith("sec-websocket-")),
                Stream.of(RawHeader.create(PASSED_ON, url)))
            .toList();
    return request
        .getAttribute(AttributeKeys.webSocketUpgrade)
        .map(upgrade -> converse(upgrade, uri, headers))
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
              throw new Problem(
                  StatusCodes.SERVICE_UNAVAILABLE,
                  "the server that runs the sandbox did not respond and the outcome is unknown;"
                      + " retry, using the same id for a command");
            })
        .thenApply(this::unlessMoved);
  }

  /** Agrees to a WebSocket when the other server has, and hands on what both sides say. */
  private CompletionStage<HttpResponse> converse(
      WebSocketUpgrade upgrade, Uri uri, List<HttpHeader> headers) {
    WebSocketRequest request =
        WebSocketRequest.create(uri.scheme(uri.getScheme().equals("https") ? "wss" : "ws"));
    for (HttpHeader each : headers) {
      request = request.addHeader(each);
    }
    Pair<CompletionStage<WebSocketUpgradeResponse>, Flow<Message, Message, NotUsed>> there =
        Http.get(system).webSocketClientFlow(request).preMaterialize(system);
    return there
        .first()
        .thenApply(
            answer ->
                answer.isValid() ? upgrade.handleMessagesWith(there.second()) : answer.response());
  }

  private HttpResponse unlessMoved(HttpResponse response) {
    if (response.status().equals(StatusCodes.MISDIRECTED_REQUEST)) {
      response.discardEntityBytes(system);
      throw new SandboxException(
          SandboxException.Kind.MOVED, "the sandbox is moving to another server; retry");
    }
    return response;
  }
}
