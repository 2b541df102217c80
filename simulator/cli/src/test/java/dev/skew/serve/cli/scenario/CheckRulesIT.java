package dev.skew.serve.cli.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckRulesIT {

  private static final String CASES = Checkout.testResource("alert-cases") + "/";

  @TempDir private Path directory = Path.of("");

  @Test
  void gaugeNamedTotalHasNoFinding() {
    Answer result = check(CASES + "gauge-total.rules.yml");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out()).contains("gauge-total.rules.yml: ok", "1 of 1 alert can be exercised");
  }

  @Test
  void rulesThatCanNeverFireAreFound() {
    assertThat(check(CASES + "never.rules.yml").out())
        .containsSubsequence("(value-in-label)", "(no-partner)", "between -0.5 and 0.5");
  }

  @ParameterizedTest
  @CsvSource({
    "lint-noise.rules.yml, 0, lint-noise.rules.yml: ok",
    "null-values.test.yml, 0, null-values.test.yml: ok",
    "above-top-bucket.rules.yml, 1, cannot fire: the top bucket is 10",
    "cpu-mean-of-modes.rules.yml, 1, cannot fire: the mean is over 7 values of mode",
    "twins.rules.yml, 1, duplicates ReplicaBehind at line 5",
  })
  void casesHaveTheirRightResults(String file, int exitCode, String expected) {
    Answer result = check(CASES + file, "--no-adopt");

    assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
    assertThat(result.out()).contains(expected).doesNotContain("note:");
  }

  @Test
  void notesDoNotFailTheCheckAndHaveTheirOwnField() throws IOException {
    String file = rules("a.yml", "{ alert: A, expr: x_errors_total > 5 }");

    Answer result = check(file, "--no-adopt", "--format", "json");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out())
        .contains("\"findings\":[],\"lintNotes\":[{\"check\":\"counter-without-rate\"");
  }

  @Test
  void unrelatedFilesOfACheckoutShareOneNote() throws IOException {
    rules("rules.yml", "{ alert: Down, expr: up == 0 }");
    Files.write(directory.resolve("latin1.json"), new byte[] {'"', (byte) 0xe9, '"'});
    for (int i = 0; i < 9; i++) {
      Files.writeString(directory.resolve(i + ".yaml"), "apiVersion: v1\nkind: {{ .Kind }}");
    }

    Answer result = check(directory.toString(), "--no-adopt");

    assertThat(result.exitCode()).as(result.toString()).isZero();
    assertThat(result.err().lines()).singleElement().asString().endsWith("4.yaml and 5 more");
  }

  @Test
  void filesOfADirectoryFormOneSet() throws IOException {
    rules("a.yml", "{ alert: Down, expr: down }");
    rules("b.yml", "{ record: down, expr: up == 0 }");
    Files.writeString(directory.resolve("kustomization.yaml"), "resources: [a.yml]");

    Answer result = check(directory.toString());

    assertThat(result.exitCode()).as(result.toString()).isZero();
    assertThat(result.out()).contains("1 of 1 alert can be exercised");
    assertThat(result.err()).contains("kustomization.yaml");
  }

  @Test
  void emptyDirectoryAndInvalidProfileAreErrors() throws IOException {
    assertThat(check(directory.toString()).exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    Files.writeString(directory.resolve("profile.yml"), "jobs: { ectd: x }");
    assertThat(check(directory.toString()).err()).contains("profile.yml:1:", "did you mean etcd");
  }

  @Test
  void builtInProfileIsProposed() {
    assertThat(check(CASES + "other-job.rules.yml", "--no-adopt").out())
        .contains("With --profile kube-prometheus, 1 of 1");
    assertThat(check(CASES + "other-job.rules.yml", "--no-adopt", "--format=json").out())
        .contains("\"cause\":\"label-mismatch\"", "\"builtIn\":\"kube-prometheus\"");
  }

  @Test
  void namesAreAdoptedUnlessThereAreSeveralScenarios() {
    String rules = CASES + "other-job.rules.yml";

    assertThat(check(rules).out()).contains("1 of 1 alert can");
    assertThat(check(rules, "plain-cluster", "shop").out())
        .contains("0 of 1 alert can be exercised.");
  }

  @Test
  void presetsAreProposedTogetherWithJobNames() throws IOException {
    String rules =
        rules(
            "a.yml",
            """
        { alert: A, expr: 'hikaricp_connections_pending > 0' },
          { alert: B, expr: 'rate(http_request_duration_seconds_count{job="shop", code="500"}[5m]) > 0' }""");

    assertThat(check(rules).out())
        .contains(
            "2 of 2 alerts can be exercised, 1 of them on assumed",
            "job=\"shop\"",
            "signal: request_duration");
    assertThat(check(rules, "--format=json").out())
        .contains("\"basis\":\"known\"", "\"basis\":\"assumed\"");
    assertThat(check(rules, "--no-adopt").out())
        .contains(
            "0 of 2 alerts",
            "With this profile, 2 of 2",
            "job_name: shop",
            "- micrometer",
            "assumed: true");
  }

  @Test
  void aProfileWithOnlyServicesAndMetricsIsRecognized() throws IOException {
    String rules =
        rules("a.yml", "{ alert: A, expr: 'time() - exported_at{job=\"shop\"} > 7200' }");
    Path profile =
        Files.writeString(
            directory.resolve("profile.yml"),
            """
            services: { web: shop }
            metrics: [{ name: exported_at, signal: job_last_success, where: { name: export } }]
            """);

    assertThat(check(rules, profile.toString()).out())
        .contains("1 of 1")
        .doesNotContain("no service");
  }

  @Test
  void generatedProfileMatchesExactlyTheReportedAlerts() throws IOException {
    String rules =
        rules(
            "a.yml",
            """
        { alert: A, expr: 'up{job="kv"} == 0' },
          { alert: B, expr: 'etcd_server_has_leader{job="kv", env=~"prod|staging"} == 0' },
          { alert: C, expr: 'up{job="kube-scheduler"} == 0' },
          { alert: D, expr: 'http_server_active_requests{method="GET"} > 9' }""");
    String out = check(rules, "--no-adopt").out();
    Path profile =
        Files.writeString(directory.resolve("profile.yml"), out.substring(out.indexOf("jobs:")));

    assertThat(out).contains("0 of 4 alerts", "With this profile, 3 of 4");
    assertThat(check(rules, "--profile", profile.toString(), "--no-adopt").out())
        .contains("3 of 4 alerts")
        .doesNotContain("With ");
    assertThat(check(directory.toString()).out()).contains("3 of 4 alerts");
  }

  @Test
  void undeliverableAlertsAreListed() throws IOException {
    String rules =
        rules(
            "a.yml",
            """
        { alert: Lost, expr: up == 0, labels: { severity: critical } },
          { alert: Sent, expr: up == 0, labels: { severity: urgent } },
          { alert: Open, expr: x == 0, labels: { severity: '{{ $labels.s }}' } }""");

    assertThat(check(rules, CASES + "dropped.alertmanager.yml").out())
        .contains(
            "2 of 3 alerts would reach no one",
            "Lost (critical): receiver \"null\" has no integration\n",
            "unless its severity label");
    assertThat(
            check(
                    CASES + "hold.rules.yml",
                    "--routing",
                    CASES + "muted.alertmanager.yml",
                    "--format=json")
                .out())
        .contains("\"undelivered\":[{\"alert\":\"MemberGone\"", "is muted");
  }

  @Test
  void publicRulesHaveOnlyTheirTwoRealDefects() {
    Path reference = PublicRules.path("");
    assumeTrue(Files.isDirectory(reference), "no public monitoring files in " + reference);

    assertThat(
            check(reference.toString())
                .out()
                .lines()
                .filter(line -> line.matches(".*:\\d+:\\d+: .* \\([a-z-]+\\)")))
        .satisfiesExactly(
            first -> assertThat(first).contains("thanos/alerts.yaml:209:", "no-partner"),
            second -> assertThat(second).contains("thanos/alerts.yaml:550:", "no-buckets"));
  }

  @Test
  void thePostgresMixinHasSevenRealDefectsAndThePgbouncerMixinNone() {
    Path postgres = PublicRules.require("postgres-mixins/postgres-exporter-alerts.yaml");
    Path pgbouncer = PublicRules.require("postgres-mixins/pgbouncer-alerts.yaml");

    assertThat(
            check(postgres.toString(), pgbouncer.toString())
                .out()
                .lines()
                .filter(line -> line.matches(".*:\\d+:\\d+: .* \\([a-z-]+\\)")))
        .map(
            line ->
                line.replaceAll(".*postgres-exporter-alerts.yaml:(\\d+):.* \\((.*)\\)", "$1 $2"))
        .containsExactly(
            // SlowQueries prints $labels.cluster after "by (datname, job, instance, server)".
            // An external label would not help, because $labels does not include those.
            "51 lost-label",
            // The exporter declares max_tx_duration a GAUGE: max(now() - xact_start). It falls
            // when the oldest transaction ends, which rate() takes for a counter reset.
            "56 rate-of-gauge",
            // QPS, CacheHitRatio and AcquiredTooManyLocks drop cluster as SlowQueries does.
            "65 lost-label",
            "83 lost-label",
            "127 lost-label",
            // TablesNotVaccumed prints $labels.instance after "without (pod, instance)".
            "175 lost-label",
            // It also needs timestamp(a > b) to be ten hours old. Prometheus gives the result of
            // a comparison the time of the evaluation.
            "180 unreachable-threshold");
  }

  private String rules(String name, String rules) throws IOException {
    return Files.writeString(
            directory.resolve(name), "groups: [{ name: g, rules: [" + rules + "] }]")
        .toString();
  }

  private static Answer check(String... arguments) {
    return new Terminal(new Simulation())
        .type(Stream.concat(Stream.of("check"), Stream.of(arguments)).toArray(String[]::new));
  }
}
