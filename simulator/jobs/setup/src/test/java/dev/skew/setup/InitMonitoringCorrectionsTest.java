package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlData;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.project.NamedFiles;
import dev.skew.project.Project;
import dev.skew.project.TeamFiles;
import dev.skew.project.WiringReport;
import dev.skew.rehearse.init.Decision;
import dev.skew.setup.draft.Corrections;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user says about targets, metrics and receivers, and the questions that ask for it. */
class InitMonitoringCorrectionsTest {

  private static final String RULES =
      """
      groups:
        - name: shop
          rules:
            - alert: Errors
              expr: rate(shop_requests_total{status=~"5.."}[2m]) > 1
              labels: { severity: critical }
            - { alert: NoRedis, expr: web_Backplane_up == 0, labels: { severity: critical } }
            - { alert: NoDatabase, expr: pg_up == 0, labels: { severity: critical } }
            - alert: BadUploads
              expr: increase(shop_upload_requests_total{result="error"}[10m]) > 1
              labels: { severity: warning }
            - { alert: Fraud, expr: fraud_score > 5, labels: { severity: warning } }
      """;
  private static final String ROUTING =
      """
      route:
        receiver: quiet
        routes: [{ receiver: Team Chat, matchers: ['severity="critical"'] }]
      receivers:
        - { name: quiet, slack_configs: [{ api_url: "https://chat.example.com/a", channel: a }] }
        - { name: Team Chat, slack_configs: [{ api_url: "https://chat.example.com/b", channel: b }] }
      """;

  private final InitRepository repository;

  InitMonitoringCorrectionsTest(@TempDir Path directory) throws IOException {
    repository = new InitRepository(directory);
    repository.write(
        "compose.yaml",
        """
        services:
          Web:
            build: .
            ports: ["80:80"]
            environment: { REDIS_URL: "redis://redis:6379", DB_HOST: db }
          redis: { image: redis }
          db: { image: postgres }
        """);
    repository.write("rules.yml", RULES);
    repository.write("alertmanager.yml", ROUTING);
  }

  private static List<Decision> decisions(InitRepository.Result result, Decision.Kind kind) {
    return result.decisions().stream().filter(each -> each.kind() == kind).toList();
  }

  @Test
  void asksFirstWhatDecidesPages() throws BadFileException {
    List<Decision> asked = decisions(repository.read(), Decision.Kind.MONITORING);

    assertThat(asked)
        .extracting(Decision::subject)
        .containsExactly(
            "receiver/TeamChat",
            "metric/shop_requests_total",
            "metric/web_Backplane_up",
            "db.metrics",
            "Web.metrics",
            "redis.metrics",
            "metric/shop_upload_requests_total");
    assertThat(asked.get(2).choices())
        .flatExtracting(Decision.Choice::corrections)
        .contains("metric/web_Backplane_up=dependency_up@Web:redis");
  }

  private InitRepository.Result answered() throws BadFileException {
    return repository
        .corrected(
            "receiver/Team Chat=no-pager",
            "metric/shop_requests_total=confirmed@Web",
            "metric/web_Backplane_up=dependency_up@Web:redis",
            "metric/shop_upload_requests_total=unaffected",
            "metric/fraud_score=none",
            "Web.metrics=scraped # src/app.js:7 serves /metrics",
            "redis.metrics=none",
            "db.metrics=none")
        .read();
  }

  private JsonNode answeredProfile() throws BadFileException {
    return yaml(answered().report().draft().profile());
  }

  private static JsonNode yaml(String text) {
    return new ObjectMapper().valueToTree(YamlData.parse(text));
  }

  @Test
  void answersCloseTheQuestions() throws BadFileException {
    InitRepository.Result result = answered();

    assertThat(decisions(result, Decision.Kind.MONITORING)).isEmpty();
    assertThat(decisions(result, Decision.Kind.CORRECTION)).isEmpty();
  }

  @Test
  void answersAboutTargetsReachTheProfile() throws BadFileException {
    JsonNode profile = answeredProfile();

    JsonNode notScraped = yaml("{ scraped: false, source: corrections.txt }");
    assertThat(profile.at("/jobs/postgres")).isEqualTo(notScraped);
    assertThat(profile.at("/services/redis")).isEqualTo(notScraped);
    assertThat(profile.at("/services/web")).isEqualTo(yaml("source: src/app.js:7"));
  }

  @Test
  void answersAboutMetricsReachTheProfile() throws BadFileException {
    JsonNode profile = answeredProfile();

    assertThat(profile.at("/absent_metrics")).isEqualTo(yaml("[fraud_score]"));
    assertThat(profile.at("/unaffected_metrics")).isEqualTo(yaml("[shop_upload_requests_total]"));
    assertThat(profile.findValues("assumed")).isEmpty();
    assertThat(profile.at("/metrics").findValuesAsText("name"))
        .containsExactly("shop_requests_total", "web_Backplane_up");
    assertThat(profile.at("/metrics/1"))
        .isEqualTo(
            yaml(
                """
                name: web_Backplane_up
                signal: dependency_up
                where: { peer: redis }
                services: [web]
                """));
  }

  @Test
  void aPagerHoldsForTheProjectsRoutingAndAuditUntilItIsWithdrawn() throws BadFileException {
    Path out = repository.directory().resolve("out");

    DraftReport report = repository.corrected("receiver/teamchat=pager").writeProject();
    Project project = Project.find(out).orElseThrow();

    assertThat(report.routing().orElseThrow()).contains("# skew pager: \"Team Chat\"");
    assertThat(hasPager(project)).isTrue();
    assertThat(
            WiringReport.of(project.monitoringFiles()).stream()
                .flatMap(each -> each.findings().stream()))
        .noneMatch(each -> each.check().equals("no-pager"));

    repository.corrected("receiver/Team Chat=").writeProject();
    Project withdrawn = Project.find(out).orElseThrow();

    assertThat(hasPager(withdrawn)).isFalse();
    assertThat(WiringReport.of(withdrawn.monitoringFiles()).orElseThrow().findings())
        .anyMatch(each -> each.check().equals("no-pager"));
  }

  @Test
  void saysThatAWebhookCannotBeMadeNoPager() throws BadFileException, IOException {
    repository.write(
        "alertmanager.yml",
        """
        route: { receiver: relay }
        receivers: [{ name: relay, webhook_configs: [{ url: "https://relay.example.com" }] }]
        """);

    InitRepository.Result result = repository.corrected("receiver/relay=no-pager").read();

    assertThat(decisions(result, Decision.Kind.CORRECTION))
        .extracting(Decision::prompt)
        .anyMatch(prompt -> prompt.contains("makes it a pager"));
  }

  private static boolean hasPager(Project project) {
    return PagingPolicy.hasPager(
        RuleFiles.routing(
            TeamFiles.completedBy(project, NamedFiles.NONE).routingFile().orElseThrow()));
  }

  @ParameterizedTest
  @CsvSource({
    "receiver/oncall=pager, receivers that notify anyone are quiet",
    "cart.metrics=none, the draft has no cart",
    "metric/shop_request_total=none, no rule or dashboard reads it",
    "metric/fraud_score=confirmed, assumed no meaning",
    "metric/web_backplane_up=dependency_up@redis:db, redis does not call db",
    "metric/shop_requests_total=request_duration@db, db is no service of yours"
  })
  void saysWhyACorrectionHasNoEffect(String correction, String reason) throws BadFileException {
    InitRepository.Result result = repository.corrected(correction).read();

    assertThat(decisions(result, Decision.Kind.CORRECTION))
        .singleElement()
        .satisfies(decision -> assertThat(decision.prompt()).contains(reason));
  }

  @ParameterizedTest
  @CsvSource({
    "web.metrics=yes, scraped or none",
    "web:db.metrics=none, scraped or none",
    "receiver/chat=yes, pager or no-pager",
    "receiver/=pager, pager or no-pager",
    "metric/a-b=none, the name of a metric",
    "metric/up=none, NAME.metrics=none",
    "metric/a=latency, request_duration",
    "metric/a=none@web, remove the @",
    "metric/a=confirmed@, expected a meaning",
    "metric/a=worker_busy@web:db, not about a dependency"
  })
  void refusesAnInvalidCorrection(String line, String remedy) {
    assertThatThrownBy(() -> Corrections.parse(List.of(line))).hasMessageContaining(remedy);
  }

  @Test
  void longNamesOfMetricsStayApart() {
    String stem = "metric/" + "a".repeat(60);

    assertThat(Corrections.parse(List.of(stem + "_x=none", stem + "_y=none", stem + "_X=")).lines())
        .containsExactly(stem + "_y=none");
  }
}
