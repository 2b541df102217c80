package dev.skew.serve.http.scenario;

import dev.skew.alerts.report.CheckedRules;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.lint.RuleLint;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.sandbox.MonitoringSetup;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The built-in rule files, and the analysis of {@code skew check}. */
public record RuleFileEndpoints(Executor blocking) {

  public List<Endpoint> all() {
    return List.of(
        Access.SERVER.get("/api/rules", call -> Responses.completed(builtIn())),
        Access.SERVER.post(
            "/api/rules/check",
            call -> {
              boolean adopts = call.parameter("adopt").isEmpty() || call.flag("adopt");
              return call.json(MonitoringRequest.class)
                  .thenApplyAsync(request -> check(request, adopts), blocking);
            }));
  }

  private static HttpResponse builtIn() {
    List<RuleSource> files =
        Catalog.bundled().list(EntryKind.RULES).stream()
            .map(entry -> new RuleSource(entry.fileName(), entry.text()))
            .toList();
    return Bodies.json(
        json -> json.put("files", files).put("profiles", MonitoringProfile.BUILT_IN));
  }

  private static HttpResponse check(MonitoringRequest request, boolean adopts) {
    request.requireRules();
    Scenario reference = request.referenceScenario();
    MonitoringSetup setup = request.read(reference);
    MonitoringProfile profile = reference.monitoring();
    CheckedRules checked =
        new CheckedRules(List.of(setup.rules()), profile, adopts, reference.model());
    return Bodies.json(
        json -> {
          CheckedRules.writeFindings(
              json,
              RuleLint.findings(
                  setup.rules(), ReferenceSeries.lintContext(setup.rules().groups(), profile)));
          json.put("notes", setup.notes().notes());
          checked.writeCoverage(json, setup.rules());
          if (setup.routing().isPresent()) {
            checked.writeDelivery(json, setup.routing().get(), System.currentTimeMillis());
          }
        });
  }
}
