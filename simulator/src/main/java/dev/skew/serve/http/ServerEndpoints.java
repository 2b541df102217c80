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

/** The server itself: whether it lives, whether it can work, how it is, what it can do. */
record ServerEndpoints(
    Sandboxes sandboxes, Neighbours neighbours, ServerMetrics metrics, JournalProbe journal) {

  List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/healthz", Access.ANYBODY, call -> text("alive\n")),
        new Endpoint(GET, "/readyz", Access.ANYBODY, this::ready),
        new Endpoint(GET, "/metrics", Access.SERVER, this::metrics),
        new Endpoint(GET, "/openapi.json", Access.ANYBODY, call -> json(OpenApi.get().json())));
  }

  /** Ready means that the journal accepts writes and the list of sandboxes is available. */
  private CompletionStage<HttpResponse> ready(Call call) {
    if (!neighbours.isMember()) {
      throw new Problem(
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
                    new Problem(StatusCodes.SERVICE_UNAVAILABLE, "the journal is unavailable")));
  }

  private CompletionStage<HttpResponse> metrics(Call call) {
    TextFormat format = format(call);
    return answer(format.contentType(), MetricsPage.of(metrics, format));
  }

  /** What a scraper asks for. */
  static TextFormat format(Call call) {
    return call.header("Accept").orElse("").contains("application/openmetrics-text")
        ? TextFormat.OPEN_METRICS
        : TextFormat.PROMETHEUS;
  }

  /** An answer of a content type that no library needs to know. */
  static CompletionStage<HttpResponse> answer(String contentType, String text) {
    return CompletableFuture.completedFuture(
        HttpResponse.create()
            .withEntity(ContentTypes.parse(contentType), ByteString.fromString(text)));
  }

  private static CompletionStage<HttpResponse> text(String text) {
    return answer("text/plain; charset=UTF-8", text);
  }

  private static CompletionStage<HttpResponse> json(String text) {
    return answer("application/json", text);
  }
}
