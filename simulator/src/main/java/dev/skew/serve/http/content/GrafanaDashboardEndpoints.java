package dev.skew.serve.http.content;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The built-in Grafana dashboards. They are the same for all sandboxes, but are served below one
 * because an on-call token is valid nowhere else.
 */
public final class GrafanaDashboardEndpoints {
  private final List<Catalog.Entry> dashboards;
  private final Map<Catalog.Entry, String> titles = new ConcurrentHashMap<>();

  public GrafanaDashboardEndpoints(Catalog catalog) {
    this.dashboards =
        catalog.list(EntryKind.DASHBOARD).stream()
            .sorted(Comparator.comparing(Catalog.Entry::fileName))
            .toList();
  }

  public List<Endpoint> all() {
    String path = "/api/sandboxes/{id}/grafana-dashboards";
    return List.of(
        Access.ON_CALL.get(path, call -> Responses.completed(list())),
        Access.ON_CALL.get(path + "/{name}", this::show));
  }

  HttpResponse list() {
    return Bodies.json(
        json ->
            json.putObjects(
                "dashboards",
                dashboards,
                (out, each) -> out.put("name", each.name()).put("title", title(each))));
  }

  private String title(Catalog.Entry dashboard) {
    return titles.computeIfAbsent(
        dashboard, each -> JsonText.parse(each.text()).path("title").asText(each.name()));
  }

  private CompletionStage<HttpResponse> show(Call call) {
    String name = call.variable("name");
    for (Catalog.Entry each : dashboards) {
      if (each.name().equals(name)) {
        return Responses.text("application/json", each.text());
      }
    }
    List<String> names = dashboards.stream().map(Catalog.Entry::name).toList();
    throw HttpProblem.notFound(
        "unknown dashboard '" + name + "'; expected one of: " + String.join(", ", names));
  }
}
