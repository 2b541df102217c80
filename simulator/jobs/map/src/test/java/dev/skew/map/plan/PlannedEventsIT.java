package dev.skew.map.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.map.trial.AimedEvent;
import dev.skew.map.trial.RoutineRuns;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.CatalogEntry;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.Plans;
import dev.skew.rehearse.tune.rule.Candidates;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.testkit.Soak;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routine events of hosts and services fire the rules that they should, and no others. */
@Tag(Soak.LONG)
class PlannedEventsIT {

  private static final Map<String, String> TERMS =
      Map.of(
          "CPU", "node_cpu_seconds_total",
          "FREE", "node_filesystem_avail_bytes",
          "TOTAL", "node_memory_MemTotal_bytes",
          "REQUESTS", "nginx_ingress_controller_requests",
          "LATENCY", "nginx_ingress_controller_request_duration_seconds_bucket",
          "SERVED", "http_server_request_duration_seconds",
          "FAILED", "http_response_status_code=~\"5..\"");

  @Test
  void iowaitIsNoCpuUsage() throws BadFileException {
    check(
        "hosts",
        "iowait",
        """
        fires  | 15m | sum by (instance) (avg without (cpu) (rate(CPU{mode!="idle"}[2m]))) > 0.9
        fires  | 15m | 1 - avg by (instance) (rate(CPU{mode="idle"}[2m])) > 0.9
        silent | 3m  | 1 - avg by (instance) (rate(CPU{mode="idle"}[2m])) - avg by (instance) (rate(CPU{mode="iowait"}[2m])) > 0.1
        spared | 0m  | sum(rate(CPU{mode="iowait"}[2m])) / sum(rate(CPU[2m])) > 0.1
        spared | 0m  | node_load1 / on (instance) count by (instance) (CPU{mode="idle"}) > 0.5
        """);
  }

  @Test
  void aCpuBurstLastsAMinute() throws BadFileException {
    check(
        "hosts",
        "cpu-burst",
        """
        fires  | 0m | rate(CPU{mode="user"}[2m]) > 0.4
        silent | 0m | rate(CPU{mode="user"}[2m]) > 0.7
        """);
  }

  @Test
  void thePageCacheTakesOnlyFreeMemory() throws BadFileException {
    check(
        "hosts",
        "page-cache",
        """
        fires  | 5m | node_memory_MemFree_bytes / TOTAL < 0.01
        silent | 0m | (node_memory_MemFree_bytes + node_memory_Cached_bytes) / TOTAL < 0.9
        spared | 0m | node_memory_MemAvailable_bytes / TOTAL < 0.1
        """);
  }

  @Test
  void aTemporaryFileMisleadsOnlyAnUnguardedPrediction() throws BadFileException {
    check(
        "hosts",
        "temporary-file",
        """
        fires  | 2m | predict_linear(FREE[5m], 4 * 3600) < 0
        silent | 0m | predict_linear(FREE[5m], 4 * 3600) < 0 and FREE / node_filesystem_size_bytes < 0.4
        spared | 0m | FREE / node_filesystem_size_bytes < 0.1
        """);
  }

  @Test
  void lowTrafficFiresOnlyUnguardedShares() throws BadFileException {
    check(
        "application",
        "quiet-hour",
        """
        fires  | 2m  | sum(rate(REQUESTS{status=~"5.."}[5m])) / sum(rate(REQUESTS[5m])) > 0.05
        fires  | 2m  | sum(rate(REQUESTS{status!~"5.."}[5m])) / sum(rate(REQUESTS[5m])) < 0.95
        silent | 10m | sum(rate(REQUESTS{status=~"5.."}[5m])) / sum(rate(REQUESTS[5m])) > 0.001
        silent | 0m  | sum(rate(REQUESTS{status=~"5.."}[5m])) / sum(rate(REQUESTS[5m])) > 0.02 and sum(increase(REQUESTS[5m])) > 100
        silent | 0m  | sum(rate(REQUESTS{status=~"5.."}[30m])) / sum(rate(REQUESTS[30m])) > 0.006
        spared | 0m  | sum(rate(REQUESTS{status=~"5.."}[5m])) > 0
        spared | 0m  | sum(rate(REQUESTS{status="200"}[5m])) / sum(rate(REQUESTS{status="200"}[5m] offset 5m)) < 0.5
        spared | 0m  | sum(rate(REQUESTS{status=~"5.."}[5m])) / sum(rate(REQUESTS[5m])) > 0.05 or sum(rate(REQUESTS[5m])) < 0.1
        """);
    check(
        "services",
        "quiet-hour",
        """
        fires  | 2m | sum(rate(SERVED_count{FAILED}[5m])) / sum(rate(SERVED_count[5m])) > 0.02
        silent | 0m | sum(rate(SERVED_count{FAILED}[5m])) / sum(rate(SERVED_count[5m])) > 0.02 and sum(increase(SERVED_count{FAILED}[5m])) > 3
        """);
  }

  @Test
  void anIdleEndpointHasNoShare() throws BadFileException {
    String rows =
        """
        fires  | 2m | sum(rate(OK[5m])) / clamp_min(sum(rate(ALL[5m])), 1e-9) < 0.9
        silent | 0m | sum(rate(OK[5m])) / sum(rate(ALL[5m])) < 0.9
        spared | 0m | sum(rate(ALL[5m])) == 0
        """;
    check(
        "application",
        "idle-endpoint",
        rows.replace("OK", "ALL{status=\"200\"}").replace("ALL", "REQUESTS"));
    check(
        "services",
        "idle-endpoint",
        rows.replace("OK", "ALL{http_response_status_code=\"200\"}")
            .replace("ALL", "SERVED_count"));
  }

  @Test
  void exactlyOneScrapeSeesAFailedProbe() throws BadFileException {
    check(
        "application",
        "failed-probe",
        """
        fires  | 0m | min_over_time(probe_success[1m]) == 0
        silent | 1m | probe_success == 0
        silent | 0m | sum_over_time((probe_success == bool 0)[2m:15s]) > 1
        """);
  }

  @ParameterizedTest
  @CsvSource({"0m, 1m, 0 15 30 45", "0m, 15s, 0", "1m, 1m, 0"})
  void aFailedProbeRunsAtEveryTimeBetweenTwoEvaluations(String wait, String every, String starts)
      throws BadFileException {
    RuleSet rules =
        read(
            "groups: [{name: g, interval: %s, rules: [{alert: A, for: %s, expr: probe_success == 0}]}]"
                .formatted(every, wait));
    TuningPlan plan = plan(rules);
    Candidates rule = Candidates.of(rules.alerts().get(0), rules.groups().get(0), 0, false);

    assertThat(
            new RoutineRuns(plan.experiments().get(0), Map.of(), List.of(rule))
                .trials(aimed(plan, rules, "application", "failed-probe"), 2, 2))
        .map(
            each ->
                each.scenario()
                    .timeline()
                    .get(0)
                    .window()
                    .from()
                    .minusMillis(each.event().orElseThrow().fromMillis()))
        .map(each -> Long.toString(each.toSeconds()))
        .containsExactly(starts.split(" ", -1));
  }

  @Test
  void aLatencySpikeIsShorterThanAWindow() throws BadFileException {
    String rows =
        """
        fires  | 0m | histogram_quantile(0.99, sum by (le) (rate(LATENCY[5m]))) > 0.5
        silent | 5m | histogram_quantile(0.99, sum by (le) (rate(LATENCY[5m]))) > 0.5
        silent | 0m | histogram_quantile(0.9, sum by (le) (rate(LATENCY[5m]))) > 0.5
        """;
    check("application", "latency-spike", rows);
    check("services", "latency-spike", rows.replace("LATENCY", "SERVED_bucket"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          open: { rate: 0.5/s }                                      | --factor 0.040
          open: { rate: 0.01/s }                                     | --factor 1
          open: { rate: 4/s, daily: { peak: "00:00", trough: 10% } } | --factor 0.0050
          open: { rate: 1/s }                                        |
          closed: { sessions: 1 }                                    |
          """)
  void onlyAQuietSystemHasLowTraffic(String arrival, @Nullable String factor) {
    List<String> commands =
        commands("quiet-hour", "workloads: [{ name: u, target: services, %s }]".formatted(arrival));

    assertThat(commands).hasSize(factor == null ? 0 : 1).allMatch(each -> each.contains(factor));
  }

  @Test
  void noFileFillsTheMemoryOfAHostWithASmallDisk() {
    assertThat(commands("page-cache", "")).hasSize(1);
    assertThat(commands("page-cache", "hosts: { default: { disk: 20GiB } }")).isEmpty();
  }

  /** The commands of an event on a team's own system with one service. */
  private static List<String> commands(String event, String section) {
    Scenario system =
        TestScenarios.read(
            """
            name: own
            duration: 10m
            topology: { nodes: [{ role: service, service: web }, { role: client }] }
            services: { graph: [{ name: web }] }
            """
                + section);
    List<CatalogEntry> entries =
        CatalogEvent.all().stream()
            .filter(each -> each.isOnOwnSystems() && each.name().equals(event))
            .map(CatalogEvent::entry)
            .toList();
    return ApplicableFaults.of(system, entries).faults().stream()
        .map(each -> each.fault().command())
        .toList();
  }

  /** Each row has the result, the {@code for} and the expression of an alert. */
  private static void check(String plan, String event, String table) throws BadFileException {
    List<String[]> rows = table.lines().map(line -> line.split(" +\\| ", 3)).toList();
    StringBuilder text = new StringBuilder("groups:\n- name: g\n  rules:\n");
    for (int i = 0; i < rows.size(); i++) {
      String expression =
          Pattern.compile("[A-Z]{3,}")
              .matcher(rows.get(i)[2])
              .replaceAll(term -> Objects.requireNonNull(TERMS.get(term.group())));
      text.append(
          "  - {alert: A%d, for: %s, expr: '%s'}\n".formatted(i, rows.get(i)[1], expression));
    }
    RuleSet rules = read(text.toString());
    AimedEvent aimed = aimed(plan(rules), rules, plan, event);

    for (int seed = 1; seed <= (Soak.ENABLED ? 8 : 1); seed++) {
      List<String> fired = fired(aimed, rules, seed);
      assertThat(rules.alerts())
          .as("%s, seed %d", plan, seed)
          .map(
              each ->
                  !aimed.holds(each) ? "spared" : fired.contains(each.name()) ? "fires" : "silent")
          .isEqualTo(rows.stream().map(row -> row[0]).toList());
    }
  }

  private static RuleSet read(String text) throws BadFileException {
    return RuleSet.of(RuleFile.read("r.yml", text, RuleFile.Dialect.DEFAULT), Routing.usual());
  }

  private static TuningPlan plan(RuleSet rules) {
    return TuningPlan.of(rules, Optional.empty(), MonitoringProfile.DEFAULT, Model.DEFAULT, false);
  }

  private static AimedEvent aimed(TuningPlan plan, RuleSet rules, String system, String event) {
    return plan.eventsFor(List.of(rules)).stream()
        .filter(each -> each.scenario().equals(system) && each.source().name().equals(event))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> fired(AimedEvent event, RuleSet rules, int seed) {
    PlannedSystem system =
        Plans.ALL.stream()
            .filter(each -> each.label().equals(event.scenario()))
            .findFirst()
            .orElseThrow();
    long millis = event.source().duration().orElse(Duration.ofMinutes(10)).toMillis();
    PlanTiming timing = new PlanTiming(0, 6 * 60_000, millis, 6 * 60_000);
    Scenario scenario =
        PlannedScenario.of(
                system,
                Model.DEFAULT,
                PlannedScenario.BASE_RATE,
                timing,
                Map.of(event.fault(), millis))
            .read();
    return ScrapedScenario.of(scenario, rules.groups(), seed).monitoring().episodes().stream()
        .filter(each -> each.firedAtMillis().isPresent())
        .map(each -> each.alertName())
        .toList();
  }
}
