package dev.skew.serve.cli.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MonitoringOptionsIT {
  private static final String CLUSTER =
      """
      name: outage
      duration: 2m
      topology: { nodes: [{ role: etcd, count: 3 }, { role: etcd, count: 1, spare: true }] }
      """;
  private static final String OUTAGE =
      CLUSTER + "timeline: [{ id: crash, at: 10s, fault: chaos node crash --nodes etcd-1 }]\n";
  private static final String ALL = " --profile kube-prometheus --rules @r.yml --routing @am.yml";

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void writeInputs() throws IOException {
    write("s.yaml", OUTAGE);
    write("i.jsonl", "{\"offset_s\": 1, \"message\": \"page\"}\n");

    write(
        "r.yml",
        """
        groups:
          - name: g
            rules:
              - { record: 'etcd:up', expr: 'up{job="kube-etcd"}' }
              - { alert: MemberGone, expr: 'etcd:up == 0' }
        ---
        apiVersion: v1
        kind: Secret
        stringData: { password: token-4711 }
        """);
    write(
        "am.yml",
        """
        route: { receiver: dba, group_wait: 1s }
        receivers: [{ name: dba, webhook_configs: [{ url: 'http://127.0.0.1/token-4711' }] }]
        """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dashboard standup --scenario @s.yaml",
        "shell --scenario @s.yaml --at 110s -c alerts",
        "fork --scenario @s.yaml --at 5s --without crash",
        "import @i.jsonl --scenario @s.yaml"
      })
  void commandsUseTheRulesRoutingAndProfile(String command) {
    Answer result = skew(command + ALL);

    assertThat(result.out()).as(result.err()).contains("dba: MemberGone");
  }

  @Test
  void aReplayWarnsOfRulesThatItCannotTest() {
    Answer result = skew("import @i.jsonl --scenario @s.yaml --rules @r.yml");

    assertThat(result.err()).contains("MemberGone was not tested");
    assertThat(skew("import @i.jsonl --scenario @s.yaml" + ALL).err()).doesNotContain("not tested");
  }

  @Test
  void theDebriefCountsCustomAlertsAsSignals() throws IOException {
    skew("drill @s.yaml --report @d.md" + ALL);

    assertThat(Files.readString(directory.resolve("d.md")))
        .contains("dba: MemberGone")
        .doesNotContain("no matching alert");
  }

  @Test
  void aRecordingKeepsItsProfileAndRulesButNoCredentials() throws IOException {
    write("s.yaml", OUTAGE + "expect: [{ alert: MemberGone, comparator: equal, value: 1 }]");
    assertThat(skew("run @s.yaml --alerts --record @rec" + ALL).exitCode()).isZero();
    Files.delete(directory.resolve("r.yml"));

    assertThat(skew("replay @rec --format json").out()).contains("\"verdict\":\"passed\"");
    assertThat(skew("query ALERTS --recording @rec").out())
        .contains("MemberGone", "pod=\"etcd-1\"");
    assertThat(Files.readString(directory.resolve("rec"))).doesNotContain("token-4711");
  }

  @Test
  void queryEvaluatesRulesOverStoredSamples() throws IOException {
    write("m.om", "up{job=\"kube-etcd\"} 0 0\nup{job=\"kube-etcd\"} 0 120\n# EOF\n");

    assertThat(skew("query ALERTS --openmetrics @m.om --rules @r.yml").out())
        .contains("MemberGone");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      scrape_interval: 5s | max(count_over_time(up[1m])) | 12
      scrape_timeout: 1ms | sum(up) | 0
      evaluation_interval: 10s | count_over_time(vector(1)[1m:]) | 6
      promql_mode: 2 | count_over_time(vector(1)[1m:10s]) | 7
      labels: {instance: same} | count(up) | 3
      kube-prometheus | count(up{job="node-exporter",instance="etcd-0",region=""}) | 1
      kube-prometheus | count(ALERTS{alertname="MemberWithoutLeader",job="kube-etcd"}) | 1
      labels: {job: "it's: #all"} | count(ALERTS{alertname="MemberWithoutLeader"}) | 1
      relabel_configs: [{source_labels: [__address__], target_label: job}] | count(ALERTS{alertname="MemberWithoutLeader"}) | 1
      """)
  void queriesSeeTheProfile(String profile, String query, int value) throws IOException {
    write("p.yml", profile);

    Answer result = skew("query " + query + " --scenario @s.yaml --profile @p.yml --format json");

    assertThat(result.out()).as(result.err()).contains(",\"" + value + "\"]");
  }

  @Test
  void builtInRulesAreAdaptedButCopiesAreNot() throws IOException {
    write("copy.yml", RulePack.TRUTH_HEALTH.text());
    String query = "query ALERTS --scenario @s.yaml --profile kube-prometheus --rules ";

    assertThat(skew(query + "truth-health").out()).contains("MemberWithoutLeader");
    assertThat(skew(query + "@copy.yml").out()).doesNotContain("MemberWithoutLeader");
  }

  @Test
  void discoveryFollowsMembershipSinceModel2() throws IOException {
    write(
        "s.yaml",
        CLUSTER
            + """
        timeline:
          - { at: 20s, fault: chaos raft add-member --node etcd-3 }
          - { at: 40s, fault: chaos raft remove-member --node etcd-1 }
        """);
    String query = "query up{job='etcd'} --scenario @s.yaml --model ";

    assertThat(skew(query + 2).out()).contains("etcd-3").doesNotContain("etcd-1");
    assertThat(skew(query + 1).out()).contains("etcd-1").doesNotContain("etcd-3");
  }

  @Test
  void droppedMetricsAreReportedAndStillExported() throws IOException {
    write(
        "p.yml",
        "{extends: kube-prometheus, metric_relabel_configs: [{action: drop, source_labels: [__name__], regex: node_time_.*}]}");
    String run = " --scenario @s.yaml --profile @p.yml";

    assertThat(skew("dashboard clock-skew" + run).err())
        .contains("drops or renames node_time_seconds");
    Answer shell = skew("shell" + run, "curl etcd-0:9100/metrics\nup{job=\"etcd\"}\n");
    assertThat(shell.out()).contains("\nnode_time_seconds ");
    assertThat(shell.err()).contains("try up{job=\"kube-etcd\"}");
  }

  @Test
  void builtInDashboardsAndRunbooksWidenTheirWindows() throws IOException {
    write("p.yml", "scrape_interval: 1m");
    write("s.yaml", CLUSTER.replace("2m", "5m"));
    String run = " --scenario @s.yaml --profile @p.yml";

    assertThat(skew("dashboard clock-skew --format json" + run).out())
        .contains("deriv(node_time_seconds[2m])[8m:1m]");
    assertThat(skew("shell" + run, "runbook cascading-timeouts\n").out())
        .contains("[2m]")
        .doesNotContain("[1m]");
  }

  @Test
  void neitherAProfileNorFailedScrapesAffectAutoRemediation() throws Exception {
    Scenario plain =
        ScenarioReader.read(
            "s",
            OUTAGE
                + "remedies: [{ alert: MemberWithoutLeader, fault: chaos node restart --nodes etcd-1 }]");
    RunRequest request = RunRequest.of(plain, 1);
    Monitoring failing = new Monitoring(request, plain.builtInRules());
    failing.failScrapes((target, atNanos, intervalNanos) -> true);
    RunRequest withoutTargets =
        request.withScenario(
            plain.withMonitoring(MonitoringProfile.read("p", "relabel_configs: [{action: drop}]")));

    String hash = new Simulation().run(request, RunListener.NONE).traceHash();

    assertThat(new Simulation().run(request, failing).traceHash()).isEqualTo(hash);
    assertThat(failing.episodes()).hasSize(3);
    assertThat(
            new Simulation()
                .run(withoutTargets, new Monitoring(withoutTargets, plain.builtInRules()))
                .traceHash())
        .isEqualTo(hash);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{jobs: {etcd: a, node: b}, labels: {service: s, node: '${node}', layer: l, member: m, destination: d}}",
        "jobs: {client: {labels: {service: s}}}"
      })
  @Tag("soak")
  void namesAloneDoNotChangeTheDashboards(String profile) throws IOException {
    write("p.yml", profile);

    String command = "dashboard all --scenario retry-storm-budgets --at 45s";

    assertThat(skew(command + " --profile @p.yml").out())
        .contains("shop -> api-gw")
        .isEqualTo(skew(command).out());
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }

  private Answer skew(String line) {
    return skew(line, "");
  }

  private Answer skew(String line, String input) {
    return new Terminal(new Simulation())
        .piped(input)
        .type(
            Stream.of(line.split(" ", -1))
                .map(word -> word.replace("@", directory + "/"))
                .toArray(String[]::new));
  }
}
