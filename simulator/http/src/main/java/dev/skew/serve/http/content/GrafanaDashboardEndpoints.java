package dev.skew.serve.http.content;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.monitor.PresentSystems;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * A sandbox's own Grafana dashboards, followed by the built-in ones, which they replace by name.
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
        Access.ON_CALL.get(path, this::list), Access.ON_CALL.get(path + "/{name}", this::show));
  }

  private static List<SourceText> own(Call call) {
    return call.sandbox().plan().monitoring().dashboards();
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return call.query(run -> new PresentSystems(run.monitoring().scenario()))
        .thenApply(systems -> list(own(call), systems));
  }

  HttpResponse list(List<SourceText> own, PresentSystems systems) {
    Map<String, String> all = new LinkedHashMap<>();
    own.forEach(each -> all.put(each.name(), title(each.name(), each.text())));
    Set<String> ownNames = Set.copyOf(all.keySet());
    for (Catalog.Entry each : dashboards) {
      all.putIfAbsent(
          each.name(), titles.computeIfAbsent(each, key -> title(key.name(), key.text())));
    }
    return Bodies.json(
        json ->
            json.putObjects(
                "dashboards",
                List.copyOf(all.keySet()),
                (out, name) ->
                    out.put("name", name)
                        .put("title", all.get(name))
                        .put("builtIn", !ownNames.contains(name))
                        .put("applies", ownNames.contains(name) || systems.hasDashboard(name))
                        .put("main", systems.isMainDashboard(name))));
  }

  private static String title(String name, String json) {
    return JsonText.parse(json).path("title").asText(name);
  }

  private CompletionStage<HttpResponse> show(Call call) {
    String name = call.variable("name");
    Map<String, Supplier<String>> all = new LinkedHashMap<>();
    own(call).forEach(each -> all.put(each.name(), each::text));
    dashboards.forEach(each -> all.putIfAbsent(each.name(), each::text));
    Supplier<String> text = all.get(name);
    if (text != null) {
      return Responses.text("application/json", text.get());
    }
    throw HttpProblem.notFound(
        "unknown dashboard '" + name + "'; expected one of: " + String.join(", ", all.keySet()));
  }
}
