package dev.skew.serve.prometheus;

import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The Prometheus API for curl and promtool in the shell, in virtual time. */
public final class ShellPrometheusService implements HttpService, Toolbox {

  private static final String PREFIX = "/api/v1/";

  /** A live run waits for the response, and the shell keeps it in memory. */
  private static final long MAX_SAMPLES = 500_000;

  @Override
  public List<ToolSpec> tools() {
    return List.of();
  }

  @Override
  public List<HttpService> httpServices() {
    return List.of(this);
  }

  @Override
  public String name() {
    return "prometheus";
  }

  @Override
  public Optional<Response> handle(ToolSpec.Session session, Request request) {
    if (!request.path().startsWith(PREFIX)) {
      return Optional.empty();
    }
    long nowMillis = session.monitoring().millisAt(session.hosts().premises().nowNanos());
    QueryLimits limits =
        new QueryLimits(
            QueryLimits.DEFAULT.points(),
            MAX_SAMPLES,
            QueryLimits.DEFAULT.timeout(),
            session.queries()::chargeSamples);
    ApiHttpResponse answer =
        new PrometheusApi(session.monitoring(), ClockMap.absolute(), () -> nowMillis, limits)
            .handle(
                request.method(),
                request.path().substring(PREFIX.length()),
                request.parameters(),
                /* lintsRules= */ false);
    String body = new String(answer.body(), StandardCharsets.UTF_8);
    return answer.status() == ApiHttpResponse.NOT_FOUND.status()
        ? Optional.empty()
        : Optional.of(new Response(answer.status(), answer.contentType(), body));
  }
}
