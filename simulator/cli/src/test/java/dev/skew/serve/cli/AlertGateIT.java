package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertGateIT {

  private static final String CASES = Checkout.testResource("alert-cases") + "/";
  private static final String DROPPED = CASES + "dropped.alertmanager.yml";
  private static final String OTHER_JOB = CASES + "other-job.rules.yml";
  private static final String NO_MATCH = "matches no series";
  private static final String FIRES = "{ alert: A }";
  private static final String SILENT = "{ alert: A, comparator: equal, value: 0 }";
  private static final String PAGED =
      "{ measure: longest-unpaged-outage, comparator: at-most, value: 90s }";
  private static final String DOWN = "{ alert: A, expr: up == 0, labels: { severity: critical } }";

  private static final String OUTAGE =
      """
      name: outage
      duration: 3m
      topology:
        nodes: [{ role: etcd, count: 3 }, { role: client }]
      workloads:
        - { name: config, target: consensus, open: { rate: 2/s }, mix: { write: 1 }, start: 5s }
      timeline:
        - { at: 20s, for: 2m, fault: "chaos node crash --nodes etcd-0,etcd-1" }
      expect:
        - %s
      """;

  @TempDir private Path directory = Path.of("");

  @Test
  void expectationsOnTheSeriesOfRealExportersAreMet() {
    assertThat(type("run", CASES + "exporters.yaml").exitCode()).isZero();
    assertThat(
            type("run", CASES + "replica-stopped.yaml", "--rules", CASES + "replica.rules.yml")
                .exitCode())
        .isZero();
  }

  @Test
  void unmatchedJobIsNotTestedUntilAProfileNamesIt() {
    String scenario = CASES + "routine-restart.yaml";

    assertFails(
        type("run", scenario, "--rules", OTHER_JOB, "--alerts"),
        "NOT TESTED",
        "up{job=\"kube-etcd\"} matches no series (nearest: job=\"etcd\")");
    assertFails(
        type(
            "run",
            scenario,
            "--rules",
            OTHER_JOB,
            "--profile",
            "kube-prometheus",
            "--seeds",
            "1..1"),
        "NOT MET",
        "was 1",
        "--profile kube-prometheus --seed 1");
  }

  @Test
  void everyFormatReportsTheReason() throws IOException {
    String rule = "{ alert: A, expr: absent(missing) }";
    Path page = directory.resolve("run.html");

    assertFails(
        run(FIRES, rule, "--format", "json", "--report", page.toString()),
        "\"met\":false,\"tested\":false",
        NO_MATCH);
    assertThat(page).content().contains("NOT TESTED", NO_MATCH).doesNotContain(" s after #");
    assertFails(
        run("{ alert: A, in: some-seed }", rule, "--format", "junit"),
        "<failure message=\"not tested: missing");
    assertFails(run(SILENT, rule, "--seeds", "1..2"), "1 expectation not tested", NO_MATCH);
    assertFails(
        new Terminal(new Simulation()).interactive().type(arguments("run", SILENT, rule)),
        "NOT TESTED",
        "missing data");
  }

  @Test
  void failureOnlySeriesDoNotFailARunWithoutThatFailure() throws IOException {
    String scenario =
        write(
            "healthy.yaml",
            "name: healthy\nduration: 40s\ntopology: { nodes: [{ role: store, count: 3 }] }\n"
                + "expect: [{ alert: ByzantineNode, comparator: equal, value: 0 }]");

    assertThat(type("run", scenario).exitCode()).isZero();
    assertFails(run(SILENT, "{ alert: A, expr: quarantined_node > 0 }"), "NOT TESTED");
  }

  @Test
  void ruleThatFailsOnlyDuringTheOutageIsNotTested() throws IOException {
    String rules =
        "{ record: r, expr: 'sum by (job) (up) / on (job) (up == 0)' }, { alert: A, expr: r < 0 }";

    assertFails(run(SILENT, rules), "NOT TESTED", "rule r failed to evaluate");
  }

  @Test
  void unmatchedOperandOfOrIsNotedAndPasses() throws IOException {
    Answer answer = run(SILENT, "{ alert: A, expr: sum(up) > 99 or missing > 0 }");

    assertThat(answer.exitCode()).isZero();
    assertThat(answer.out()).contains("was 0; partly tested: missing matches no series");
  }

  @Test
  void skippedRuleIsNotTested() throws IOException {
    String rules =
        write(
            "graphite.yml",
            "groups: [{ name: h, type: graphite, rules: [{ alert: A, expr: 'sumSeries(a.*)' }] }]");

    assertFails(
        run(SILENT, "{ alert: B, expr: up == 0 }", "--rules", rules), "NOT TESTED", "skipped A");
  }

  @Test
  void defaultDoesNotHideAMissingMetric() throws IOException {
    assertFails(
        run("{ metric: sum(missing) or vector(0), comparator: equal, value: 0 }", DOWN),
        "NOT TESTED",
        NO_MATCH);
  }

  @Test
  void expectedAlertMustBeDelivered() throws IOException {
    assertFails(
        run(FIRES, DOWN, "--routing", DROPPED, "--seeds", "1..1"),
        "receiver \"null\" has no integration");
    assertFails(run(FIRES, DOWN, "--routing", CASES + "muted.alertmanager.yml"), "is muted");
    assertFails(run(FIRES, DOWN, "--routing", routing("10m")), "resolved before group_wait");
    assertThat(run(FIRES, DOWN, "--routing", routing("30s")).exitCode()).isZero();
  }

  @Test
  void unpagedOutageNeedsNoAlertsOptionAndHonorsRouting() throws IOException {
    assertThat(run(PAGED, DOWN).exitCode()).isZero();
    assertThat(run(PAGED, DOWN, "--routing", routing("10s")).exitCode()).isZero();
    assertFails(run(PAGED, DOWN, "--routing", routing("95s")), "NOT MET");
    assertFails(run(PAGED, DOWN, "--routing", DROPPED), "has no integration");
    assertFails(run(PAGED, DOWN, "--ignore-alert", "A"), "NOT MET");
  }

  @Test
  void integrationDecidesWhatPages() throws IOException {
    String receiver = "route: { receiver: r }\nreceivers: [{ name: r, ";
    String chat = write("chat.yml", receiver + "slack_configs: [{ api_url_file: f }] }]");
    String pager = write("pager.yml", receiver + "pagerduty_configs: [{ routing_key_file: f }] }]");

    assertFails(run(PAGED, DOWN, "--routing", chat), "a notification to r is not a page");
    assertThat(run(FIRES, DOWN, "--routing", chat).exitCode()).isZero();
    assertThat(run(PAGED, DOWN.replace("critical", "warning"), "--routing", pager).exitCode())
        .isZero();
  }

  @Test
  void alertsThatAlwaysFireAreNotPages() throws IOException {
    String always = "{ alert: A, expr: absent(missing) }, { alert: B, expr: vector(1) }";

    assertFails(run(PAGED, always), "NOT TESTED");
    assertFails(run(PAGED, always + ", { alert: C, expr: sum(up) > 99 }"), "NOT MET");
  }

  @Test
  void searchWithoutFindingsFailsIfNothingCanPage() throws IOException {
    String otherJob = "{ alert: A, expr: 'up{job=\"kube-etcd\"} == 0' }";

    assertFails(
        type(arguments("search", PAGED, otherJob, "--runs=1", "--grace=3m")),
        "FAILED: not tested",
        "nearest: job=\"etcd\"");
    assertFails(
        type(arguments("search", PAGED, DOWN, "--runs=1", "--grace=3m", "--routing", DROPPED)),
        "no paging alert reaches anyone");
    assertThat(
            type(arguments(
                    "search",
                    PAGED,
                    otherJob,
                    "--runs=1",
                    "--grace=3m",
                    "--profile=kube-prometheus"))
                .exitCode())
        .isZero();
  }

  @Test
  void replayIgnoresTheAlertsThatTheRunIgnored() throws IOException {
    String recording = directory.resolve("run.jsonl").toString();
    String verdict = "NOT MET  longest-unpaged-outage";

    assertFails(run(PAGED, DOWN, "--ignore-alert", "A", "--record", recording), verdict);
    assertThat(type("replay", recording).out()).contains(verdict, "replay matches");

    write("run.jsonl", Files.readString(Path.of(recording)).replace("[\"A\"]", "7"));
    assertThat(type("replay", recording).err()).contains("line 2: ignored-alerts must be a list");
  }

  @Test
  void rateOverOneScrapeIsNotTested() throws IOException {
    String rules =
        "{ alert: A, expr: 'rate(etcd_server_proposals_failed_total[30s]) > 0' },"
            + "{ alert: B, expr: 'deriv(node_time_seconds[30s]) > 2' }";
    String reason = "is always empty (it needs two samples, but the scrape interval is 30s)";

    assertFails(run(SILENT, rules, "--profile=kube-prometheus"), "NOT TESTED", reason);
    assertThat(type(arguments("check", SILENT, rules, "--profile=kube-prometheus")).out())
        .contains("1 of 2 alerts", reason)
        .doesNotContain("With ");
    assertThat(type(arguments("check", SILENT, rules)).out()).contains("2 of 2 alerts");
  }

  @Test
  void alertThatIsStillPendingIsPartlyTested() throws IOException {
    assertThat(run(SILENT, "{ alert: A, expr: up == 1, for: 15m }").out())
        .contains("partly tested: the alert was still pending");
    assertThat(run(SILENT, "{ alert: A, expr: up == 0, for: 15m }").out())
        .contains("was 0")
        .doesNotContain("partly tested");
  }

  @Test
  void podLabelThatSplitsAnAggregationIsReported() throws IOException {
    String rule = "{ alert: A, expr: 'sum without (instance) (etcd_server_has_leader) < 2' }";
    String kube = "--profile=kube-prometheus";
    String noPod =
        write(
            "profile.yml", "{ extends: kube-prometheus, jobs: { etcd: { labels: { pod: '' } } } }");

    assertFails(
        type(arguments("check", FIRES, rule, kube)),
        "split-aggregation",
        "also aggregate without pod");
    assertThat(run(FIRES, rule, kube).err()).contains("each target its own pod");
    assertThat(type(arguments("check", FIRES, rule)).exitCode()).isZero();
    assertThat(type(arguments("check", FIRES, rule, "--profile", noPod)).exitCode()).isZero();
    assertThat(
            type(arguments("check", FIRES, rule.replace("instance", "instance, pod"), kube))
                .exitCode())
        .isZero();
  }

  @Test
  void expressionsThatAreAlwaysEmptyAreNotTested() throws IOException {
    String rules =
        """
        { record: 'job:up', expr: up },
        { alert: A, expr: 'delta(job:up[15s]) < 0' },
        { alert: B, expr: 'delta(up[1m:1m]) < 0' },
        { alert: C, expr: 'up < up offset 1h' },
        { alert: D, expr: 'histogram_quantile(0.9, sum(etcd_disk_wal_fsync_duration_seconds_bucket)) > 0' },
        { alert: E, expr: 'delta(job:up[30s] offset 1m) < delta(up[2m:])' }
        """;

    Answer answer = run(SILENT, rules, "--alerts");

    assertFails(answer, "NOT TESTED", "the evaluation interval is 15s");
    assertThat(answer.err())
        .contains("subquery step is 1m", "offset is longer than the run", "no le label")
        .doesNotContain("E was not tested");
    assertFails(
        run(SILENT, rules, "--profile", write("profile.yml", "promql_mode: 2")),
        "NOT MET",
        "was 1");
  }

  @Test
  void queryOfAFileWarnsThatItIgnoresVirtualTime() throws IOException {
    String dump = write("dump.om", "up 1 1700000000\n# EOF\n");

    assertThat(type("query", "up", "--openmetrics", dump, "--at=2m").err()).contains("use --time");
  }

  @Test
  void recordingOfARunWithoutRulesCanBeReplayed() throws IOException {
    String recording = directory.resolve("run.jsonl").toString();
    run(SILENT, "", "--until=5s", "--record", recording);

    assertThat(type("replay", recording).out()).contains("replay matches");
  }

  @Test
  void searchCountsAnAlertThatFiredOnlyBeforeTheFirstElection() throws IOException {
    String rule = "{ alert: A, expr: etcd_server_has_leader == 0 }";
    String kube = "--profile=kube-prometheus";
    assertThat(run("{ alert: A, end: 19s }", rule, kube, "--seeds=1..3", "--format=json").out())
        .contains("\"met\":true");

    assertThat(type(arguments("search", PAGED, rule, kube, "--runs=1", "--grace=3m")).out())
        .contains("1 run of outage")
        .doesNotContain("fire with no fault");
  }

  private String routing(String groupWait) throws IOException {
    return write(
        "routing.yml",
        "route: { receiver: pager, group_wait: "
            + groupWait
            + " }\n"
            + "receivers: [{ name: pager, webhook_configs: [{ url: 'http://127.0.0.1/' }] }]");
  }

  private Answer run(String expectation, String rules, String... options) throws IOException {
    return type(arguments("run", expectation, rules, options));
  }

  private String[] arguments(String command, String expectation, String rules, String... options)
      throws IOException {
    String scenario = write("outage.yaml", OUTAGE.replace("%s", expectation));
    String file =
        write("rules.yml", "groups: [{ name: g, interval: 15s, rules: [" + rules + "] }]");
    return Stream.concat(Stream.of(command, scenario, "--rules", file), Stream.of(options))
        .toArray(String[]::new);
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private static Answer type(String... arguments) {
    return new Terminal(new Simulation()).type(arguments);
  }

  private static void assertFails(Answer answer, String... texts) {
    assertThat(answer.out()).as(answer.err()).contains(texts);
    assertThat(answer.exitCode()).isEqualTo(ExitCode.FAILED);
  }
}
