package dev.skew.benchmarks;

import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.prometheus.ApiHttpResponse;
import dev.skew.serve.prometheus.ClockMap;
import dev.skew.serve.prometheus.PrometheusApi;
import dev.skew.serve.prometheus.QueryLimits;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Serves Skew's range queries on the loopback interface, for samples that no sandbox produced. */
final class QueryServer implements AutoCloseable {

  private final Monitoring monitoring =
      new Monitoring(RunRequest.of(ClusterRun.RAFT_IDLE.scenario(), 1), List.of());
  private final PrometheusApi queries =
      new PrometheusApi(
          monitoring,
          ClockMap.absolute(),
          () -> ReferenceSeries.END_SECONDS * 1000,
          QueryLimits.DEFAULT);
  private final ActorSystem system = ActorSystem.create("queries");

  /** Empty at first. */
  TimeSeriesStore store() {
    return monitoring.series();
  }

  ApiClient listen() {
    ServerBinding binding =
        Http.get(system)
            .newServerAt("127.0.0.1", 0)
            .bindSync(this::respond)
            .toCompletableFuture()
            .join();
    return new ApiClient("http://127.0.0.1:" + binding.localAddress().getPort(), "");
  }

  private HttpResponse respond(HttpRequest request) {
    ApiHttpResponse result =
        queries.handle(
            "GET", "query_range", request.getUri().query().toMultiMap(), /* lintsRules= */ true);
    return HttpResponse.create()
        .withStatus(result.status())
        .withEntity(ContentTypes.APPLICATION_JSON, result.body());
  }

  @Override
  public void close() {
    system.terminate();
  }
}
