package dev.skew.serve.http.telemetry;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.scene.AlertChart;
import dev.skew.rehearse.scene.KeyChart;
import dev.skew.rehearse.scene.SceneSource;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The queries of the workspace's charts: those of the systems, and one for each alerting rule. */
final class ChartEndpoint {

  private ChartEndpoint() {}

  static CompletionStage<HttpResponse> charts(Call call) {
    return call.query(ChartEndpoint::chartsOf).thenApply(Bodies::json);
  }

  private static JsonObject.Fields chartsOf(SandboxRun run) {
    List<SceneSource> systems =
        run.premises().machines().stream()
            .map(Machine::role)
            .distinct()
            .flatMap(role -> Plugins.named(SceneSource.class, role).stream())
            .filter(each -> !each.keyCharts().isEmpty())
            .toList();
    List<Rule.Alerting> alerts = rulesOf(run, Rule.Alerting.class);
    List<Rule.Recording> recordings = rulesOf(run, Rule.Recording.class);
    return json -> {
      json.putObjects(
          "systems",
          systems,
          (out, system) ->
              out.put("name", system.roleLabel())
                  .putObjects("charts", system.keyCharts(), ChartEndpoint::write));
      write(json.putObject("clocks"), KeyChart.CLOCKS);
      json.putObjects("alerts", alerts, (out, rule) -> write(out, rule, recordings));
    };
  }

  private static <T extends Rule> List<T> rulesOf(SandboxRun run, Class<T> kind) {
    return run.monitoring().rules().stream()
        .map(RuleStatus::rule)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  private static void write(JsonObject json, KeyChart chart) {
    json.put("title", chart.title())
        .put("unit", chart.unit().name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .put("query", chart.query());
  }

  private static void write(JsonObject json, Rule.Alerting rule, List<Rule.Recording> recordings) {
    json.put("name", rule.name());
    JsonObject labels = json.putObject("labels");
    rule.labels().entrySet().stream()
        .filter(label -> label.getValue().isConstant())
        .forEach(label -> labels.put(label.getKey(), label.getValue().text()));
    json.putObjects("charts", AlertChart.of(rule.expression(), recordings), ChartEndpoint::write);
  }

  private static void write(JsonObject json, AlertChart chart) {
    json.put("query", PromqlEngine.format(chart.measured()));
    chart
        .threshold()
        .ifPresent(
            each -> json.put("comparison", each.symbol()).putFinite("threshold", each.value()));
  }
}
