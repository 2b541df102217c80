package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import dev.skew.observe.exposition.TextFormat;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.prometheus.ApiAnswer;
import dev.skew.serve.sandbox.Sandboxes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * A sandbox as a data source of Grafana and promtool, and as a target of a real Prometheus.
 *
 * @param queryTime for queries that do not ask for another
 */
record PrometheusEndpoints(Sandboxes sandboxes, Duration queryTime) {

  private static final String OWN_CLOCK = "/api/sandboxes/{id}/prometheus-virtual/api/v1/{path...}";
  private static final String WALL_CLOCK = "/api/sandboxes/{id}/prometheus/api/v1/{path...}";

  List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/api/sandboxes/{id}/metrics", Access.ON_CALL, this::metrics),
        new Endpoint(GET, WALL_CLOCK, Access.ON_CALL, call -> query(call, false)),
        new Endpoint(POST, WALL_CLOCK, Access.ON_CALL, call -> query(call, false)),
        new Endpoint(GET, OWN_CLOCK, Access.ON_CALL, call -> query(call, true)),
        new Endpoint(POST, OWN_CLOCK, Access.ON_CALL, call -> query(call, true)));
  }

  private CompletionStage<HttpResponse> metrics(Call call) {
    TextFormat format = ServerEndpoints.format(call);
    return sandboxes
        .look(call.id(), world -> world.monitoring().page(format))
        .thenCompose(page -> ServerEndpoints.answer(format.contentType(), page));
  }

  private CompletionStage<HttpResponse> query(Call call, boolean isByOwnClock) {
    String method = call.request().method().value();
    CompletionStage<byte[]> form =
        method.equals("POST") ? call.body() : CompletableFuture.completedFuture(new byte[0]);
    return form.thenCompose(
            body -> {
              Map<String, List<String>> parameters = parameters(call, body);
              return sandboxes.look(
                  call.id(),
                  world ->
                      world
                          .prometheus(isByOwnClock)
                          .answer(method, call.variable("path"), parameters));
            })
        .thenApply(PrometheusEndpoints::response);
  }

  private Map<String, List<String>> parameters(Call call, byte[] form) {
    Map<String, List<String>> all = new HashMap<>();
    call.parameters().forEach((name, values) -> all.put(name, new ArrayList<>(values)));
    Query.create(new String(form, StandardCharsets.UTF_8))
        .toMultiMap()
        .forEach(
            (name, values) ->
                all.computeIfAbsent(name, unseen -> new ArrayList<>()).addAll(values));
    all.putIfAbsent("timeout", List.of(queryTime.toMillis() + "ms"));
    return all;
  }

  private static HttpResponse response(ApiAnswer answer) {
    HttpResponse response =
        HttpResponse.create()
            .withStatus(answer.status())
            .withEntity(ContentTypes.parse(answer.contentType()), answer.body());
    return answer.allowedMethods().isEmpty()
        ? response
        : response.addHeader(RawHeader.create("Allow", String.join(", ", answer.allowedMethods())));
  }
}
