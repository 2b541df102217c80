package dev.skew.serve.http.jaeger;

import dev.skew.kernel.text.JsonObject;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Jaeger's query API: the routes of its own UI, and version 3. */
public final class JaegerEndpoints {

  public List<Endpoint> all() {
    return List.of(Access.ON_CALL.get(Endpoint.SANDBOX + "/jaeger/api/{path...}", this::get));
  }

  /**
   * Only the snapshot is taken on the sandbox's thread; searching and writing happen outside it.
   */
  private CompletionStage<HttpResponse> get(Call call) {
    return call.query(TraceSnapshot::of)
        .thenApplyAsync(
            snapshot -> respond(call, snapshot), call.materializer().executionContext());
  }

  private static HttpResponse respond(Call call, Optional<TraceSnapshot> snapshot) {
    String path = call.variable("path");
    boolean isVersion3 = path.startsWith(Version3Routes.PREFIX);
    QueryParameters query = new QueryParameters(call);
    try {
      TraceSnapshot traces = snapshot.orElseThrow(JaegerEndpoints::turnedOff);
      Optional<JsonObject.Fields> reply =
          isVersion3
              ? new Version3Routes(query, traces).get(path)
              : new UiRoutes(query, traces).get(path);
      return Bodies.json(reply.orElseThrow(JaegerEndpoints::unknownRoute));
    } catch (HttpProblem problem) {
      return Bodies.json(
          problem.status(), isVersion3 ? Version3Routes.error(problem) : UiRoutes.error(problem));
    }
  }

  private static HttpProblem turnedOff() {
    return HttpProblem.conflict("the monitoring profile turns traces off");
  }

  private static HttpProblem unknownRoute() {
    return HttpProblem.notFound(
        "unknown route; Skew serves services, operations, traces and dependencies");
  }
}
