package dev.skew.serve.http;

import dev.skew.observe.exposition.MetricsPage;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.runs.result.BuildInfo;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.ClusterPeers;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.routing.ScrapeFormat;
import dev.skew.serve.journal.JournalProbe;
import dev.skew.serve.sandbox.Sandboxes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints for the server's version, liveness, readiness, metrics and OpenAPI document. */
record ServerEndpoints(
    Sandboxes sandboxes,
    int maxSandboxes,
    ClusterPeers peers,
    JournalProbe journal,
    List<Exporter> exporters) {

  private static final Metric STORED =
      Metric.gauge("skew_sandboxes_stored", "Number of sandboxes in the journal.");
  private static final Metric LIMIT =
      Metric.gauge("skew_sandboxes_limit", "Maximum number of stored sandboxes.");
  private static final Exporter UNKNOWN = sink -> {};
  private static final int LIST_TIMEOUT_SECONDS = 3;

  List<Endpoint> all(String version) {
    BuildInfo build = BuildInfo.of(version);
    return List.of(
        Access.PUBLIC.get("/healthz", call -> text("alive\n")),
        Access.PUBLIC.get("/readyz", this::ready),
        Access.PERSON.get("/api/version", call -> version(build)),
        Access.PERSON.get("/metrics", this::metrics),
        Access.PUBLIC.get(
            "/openapi.json",
            call -> Responses.text("application/json", OpenApi.get().json(call.basePath()))));
  }

  private static CompletionStage<HttpResponse> version(BuildInfo build) {
    return Responses.json(
        json ->
            json.put("version", build.version())
                .put("commit", build.commit())
                .put("model", build.model()));
  }

  /** Ready means that the journal accepts writes and the list of sandboxes is available. */
  private CompletionStage<HttpResponse> ready(Call call) {
    if (!peers.isMember()) {
      throw HttpProblem.unavailable("this server is not currently a cluster member");
    }
    return journal
        .check()
        .thenCompose(
            probe ->
                probe.isWritable()
                    ? sandboxes.list()
                    : CompletableFuture.failedFuture(
                        new IOException("the journal is not writable")))
        .thenCompose(listed -> text("ready\n"))
        .exceptionally(
            failure -> Bodies.problem(HttpProblem.unavailable("the journal is unavailable")));
  }

  private CompletionStage<HttpResponse> metrics(Call call) {
    ScrapeFormat format = call.expositionFormat();
    return journal
        .metrics()
        .<Exporter, Exporter>thenCombine(
            storedSandboxes(),
            (probe, stored) ->
                sink -> {
                  exporters.forEach(each -> each.collect(sink));
                  probe.collect(sink);
                  stored.collect(sink);
                  sink.sample(LIMIT, Labels.EMPTY, maxSandboxes);
                })
        .thenCompose(
            all -> Responses.text(format.contentType(), MetricsPage.of(all, format.syntax())));
  }

  /** The list needs the journal and the cluster, and a scrape must succeed without them. */
  private CompletionStage<Exporter> storedSandboxes() {
    return sandboxes
        .list()
        .<Exporter>thenApply(all -> sink -> sink.sample(STORED, Labels.EMPTY, all.size()))
        .exceptionally(failure -> UNKNOWN)
        .toCompletableFuture()
        .completeOnTimeout(UNKNOWN, LIST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private static CompletionStage<HttpResponse> text(String text) {
    return Responses.text("text/plain; charset=UTF-8", text);
  }
}
