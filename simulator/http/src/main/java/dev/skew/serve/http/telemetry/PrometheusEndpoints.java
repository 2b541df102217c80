package dev.skew.serve.http.telemetry;

import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.prometheus.ApiHttpResponse;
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
 * Exposes a sandbox as a data source for Grafana and promtool.
 *
 * @param queryTimeout the default query timeout
 */
public record PrometheusEndpoints(Duration queryTimeout) {

  private static final String VIRTUAL_CLOCK =
      "/api/sandboxes/{id}/prometheus-virtual/api/v1/{path...}";
  private static final String WALL_CLOCK = "/api/sandboxes/{id}/prometheus/api/v1/{path...}";

  public List<Endpoint> all() {
    return List.of(
        Access.ON_CALL.get(WALL_CLOCK, call -> query(call, false)),
        Access.ON_CALL.post(WALL_CLOCK, call -> query(call, false)),
        Access.ON_CALL.get(VIRTUAL_CLOCK, call -> query(call, true)),
        Access.ON_CALL.post(VIRTUAL_CLOCK, call -> query(call, true)));
  }

  private CompletionStage<HttpResponse> query(Call call, boolean usesVirtualClock) {
    String method = call.request().method().value();
    CompletionStage<byte[]> form =
        method.equals("POST") ? call.body() : CompletableFuture.completedFuture(new byte[0]);
    return form.thenCompose(
            body -> {
              Map<String, List<String>> parameters = parameters(call, body);
              return call.query(
                  run ->
                      run.prometheus(usesVirtualClock)
                          .handle(method, call.variable("path"), parameters, !call.isTrainee()));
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
    all.putIfAbsent("timeout", List.of(queryTimeout.toMillis() + "ms"));
    return all;
  }

  private static HttpResponse response(ApiHttpResponse result) {
    HttpResponse response =
        HttpResponse.create()
            .withStatus(result.status())
            .withEntity(ContentTypes.parse(result.contentType()), result.body());
    return result.allowedMethods().isEmpty()
        ? response
        : response.addHeader(RawHeader.create("Allow", String.join(", ", result.allowedMethods())));
  }
}
