package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ReferenceSeriesIT {

  private static final Path RESOURCE =
      Checkout.path(
          "simulator/engine/src/main/resources/dev/skew/rehearse/monitor/reference-series.txt");

  @Test
  void resourceListsWhatTheReferenceClusterExports() throws IOException {
    List<String> bound =
        MetricSettings.DEFAULT.bindingsOf("", Model.DEFAULT).stream()
            .flatMap(each -> each.sampleNames().stream())
            .toList();

    GeneratedListing.assertLists(
        RESOURCE,
        getClass(),
        RunCoverage.series(run(ReferenceSeries.scenario())).stream()
            .filter(each -> !(each.get("job").equals("service") && bound.contains(each.metric()))));
  }

  @Test
  void everyDocumentedMetricIsListed() throws IOException {
    List<String> documented =
        Pattern.compile("(?m)^\\| `(\\w+)` \\| (gauge|counter|untyped|histogram)")
            .matcher(Files.readString(Checkout.path("docs/reference/metrics.md")))
            .results()
            .map(row -> row.group(1) + (row.group(2).equals("histogram") ? "_bucket" : ""))
            .toList();

    assertThat(documented)
        .isNotEmpty()
        .isSubsetOf(
            ReferenceSeries.of(MonitoringProfile.DEFAULT).stream()
                .map(Labels::metric)
                .distinct()
                .toList());
  }

  @Test
  void healthyRunAnticipatesTheSeriesOfFailuresUnderAProfile() throws Exception {
    MonitoringProfile profile =
        MonitoringProfile.read(
            "profile.yml",
            """
        promql_mode: 2
        labels: { pod: "${node}" }
        metric_relabel_configs:
          - { source_labels: [http_response_status_code], target_label: code }
          - { source_labels: [__name__], regex: quarantined_node, action: drop }
        """);
    String faulty =
        Files.readString(RESOURCE.resolveSibling("reference-cluster.yaml"))
            + """
        timeline:
          - { at: 10s, fault: "chaos node crash --nodes etcd-0,database-0" }
          - { at: 10s, for: 20s, fault: "chaos node pause --nodes mysql-0,api-gw-0" }
        """;
    Monitoring failing = run(ScenarioReader.read("faulty", faulty).withMonitoring(profile));
    List<Labels> seen =
        failing.series().select(List.of(), 0, Long.MAX_VALUE).stream().map(Series::labels).toList();

    Set<Labels> anticipated =
        new HashSet<>(RunCoverage.series(run(ReferenceSeries.scenario().withMonitoring(profile))));

    assertThat(seen)
        .anyMatch(each -> each.get("code").startsWith("5"))
        .anyMatch(each -> each.has("error_type"));
    assertThat(seen).filteredOn(each -> !anticipated.contains(each)).isEmpty();
    assertThat(anticipated).noneMatch(each -> each.metric().equals("quarantined_node"));
    Set<Labels> listed = new HashSet<>(ReferenceSeries.of(profile));
    assertThat(seen)
        .filteredOn(each -> !each.get("job").equals("client") && !listed.contains(each))
        .isEmpty();
  }

  private static Monitoring run(Scenario scenario) {
    RunRequest request = RunRequest.of(scenario, 1);
    Monitoring monitoring = new Monitoring(request, List.of());
    new Simulation().run(request, monitoring);
    return monitoring;
  }
}
