package dev.skew.serve.http.telemetry;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.trace.RequestTrace;
import dev.skew.observe.trace.TraceSpan;
import dev.skew.observe.trace.TraceStore;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.world.application.Span;
import dev.skew.world.fault.Quantities;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints for the traces of requests. */
public final class TraceEndpoints {

  private static final int DEFAULT_LIMIT = 20;
  private static final int MAX_LIMIT = 200;

  /** A trace is found by the start of its ID, if that has at least this many digits. */
  private static final int MIN_ID_DIGITS = 6;

  public List<Endpoint> all() {
    return List.of(
        Access.ON_CALL.get("/api/sandboxes/{id}/traces", this::search),
        Access.ON_CALL.get("/api/sandboxes/{id}/traces/{trace}", this::show));
  }

  private CompletionStage<HttpResponse> search(Call call) {
    int limit = call.parameter("limit").map(TraceEndpoints::limit).orElse(DEFAULT_LIMIT);
    TraceStore.Query query =
        new TraceStore.Query(
            call.parameter("service").orElse(""),
            call.parameter("operation").orElse(""),
            minNanos(call),
            call.flag("errors"),
            0,
            call.nanos("at").orElse(Long.MAX_VALUE));
    return call.query(
        run -> {
          TraceStore store = run.premises().traces();
          List<RequestTrace> found = store.search(query, limit);
          return Bodies.json(
              json ->
                  json.put("enabled", store.isSearchable())
                      .putObjects("traces", found, TraceEndpoints::summary));
        });
  }

  private static int limit(String text) {
    if (!text.matches("[1-9]\\d{0,8}") || Integer.parseInt(text) > MAX_LIMIT) {
      throw HttpProblem.badRequest("limit must be from 1 to " + MAX_LIMIT + ", got " + text);
    }
    return Integer.parseInt(text);
  }

  private static long minNanos(Call call) {
    String text = call.parameter("minDuration").orElse("0s");
    return HttpProblem.parse("minDuration", () -> Quantities.duration(text)).toNanos();
  }

  private static void summary(JsonObject json, RequestTrace trace) {
    describe(json.put("traceId", trace.id()), trace.root())
        .put("spans", trace.spans().size())
        .put("errors", trace.errors());
  }

  private static JsonObject describe(JsonObject json, TraceSpan each) {
    Span span = each.span();
    return json.put("service", span.service())
        .put("name", each.name())
        .put("start", Instant.EPOCH.plusNanos(span.startWallNanos()).toString())
        .put("seconds", span.durationNanos() / 1e9);
  }

  private CompletionStage<HttpResponse> show(Call call) {
    String id = call.variable("trace");
    return call.query(run -> find(run.premises().traces(), id))
        .thenApply(found -> body(found.orElseThrow(TraceEndpoints::notFound)));
  }

  private static Optional<RequestTrace> find(TraceStore store, String id) {
    return id.length() < MIN_ID_DIGITS ? Optional.empty() : store.find(id);
  }

  private static HttpProblem notFound() {
    return HttpProblem.notFound(
        "no such trace; its request has not ended, or it is no longer retained");
  }

  private static HttpResponse body(RequestTrace trace) {
    return Bodies.json(
        json ->
            json.put("traceId", trace.id())
                .putObjects("spans", trace.spans(), (out, span) -> writeSpan(out, trace, span)));
  }

  private static void writeSpan(JsonObject json, RequestTrace trace, TraceSpan span) {
    describe(json, span)
        .put("spanId", span.id())
        .put("parentSpanId", span.parentId())
        .put("depth", span.depth())
        .put("kind", span.kind())
        .put("offset", trace.offsetNanos(span) / 1e9)
        .put("error", span.span().isError())
        .put("attributes", span.attributes());
  }
}
