package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import dev.skew.observe.exposition.MetricsPage;
import dev.skew.observe.exposition.TextFormat;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.journal.JournalProbe;
import dev.skew.serve.sandbox.Sandboxes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.util.ByteString;

/** Endpoints for the server's liveness, readiness, metrics and OpenAPI document. */
record ServerEndpoints(
    Sandboxes sandboxes, ClusterPeers peers, ServerMetrics metrics, JournalProbe journal) {

  List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/healthz", Access.PUBLIC, call -> text("alive\n")),
        new Endpoint(GET, "/readyz", Access.PUBLIC, this::ready),
        new Endpoint(GET, "/metrics", Access.SERVER, this::metrics),
        new Endpoint(GET, "/openapi.json", Access.PUBLIC, call -> json(OpenApi.get().json())));
  }

  /** Ready means that the journal accepts writes and the list of sandboxes is available. */
  private CompletionStage<HttpResponse> ready(Call call) {
    if (!peers.isMember()) {
      throw new HttpProblem(
          StatusCodes.SERVICE_UNAVAILABLE, "this server is not currently a cluster member");
    }
    return journal
        .isWritable()
        .thenCompose(
            isWritable ->
                isWritable
                    ? sandboxes.list()
                    : CompletableFuture.failedFuture(
                        new IOException("the journal is not writable")))
        .thenCompose(listed -> text("ready\n"))
        .exceptionally(
            failure ->
                Bodies.problem(
                    new HttpProblem(
                        StatusCodes.SERVICE_UNAVAILABLE, "the journal is unavailable")));
  }

  private CompletionStage<HttpResponse> metrics(Call call) {
    TextFormat format = format(call);
    return respond(format.contentType(), MetricsPage.of(metrics, format));
  }

  /** The exposition format that the Accept header selects. */
  static TextFormat format(Call call) {
    return call.header("Accept").orElse("").contains("application/openmetrics-text")
        ? TextFormat.OPEN_METRICS
        : TextFormat.PROMETHEUS;
  }

  /** A text response with an arbitrary content type. */
  static CompletionStage<HttpResponse> respond(String contentType, String text) {
    return CompletableFuture.completedFuture(
        HttpResponse.create()
            .withEntity(ContentTypes.parse(contentType), ByteString.fromString(text)));
  }

  private static CompletionStage<HttpResponse> text(String text) {
    return respond("text/plain; charset=UTF-8", text);
  }

  private static CompletionStage<HttpResponse> json(String text) {
    return respond("application/json", text);
  }
}
