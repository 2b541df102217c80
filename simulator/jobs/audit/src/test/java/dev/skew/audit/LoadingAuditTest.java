package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.prometheus.StandIns;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadingAuditTest {
  private static final Team TEAM = Team.ON_COMPOSE;
  private static final String MORE =
      "groups: [{name: more, rules: [{alert: More, expr: up == 0}]}]";

  @Test
  void aCorrectSetUpHasNoFinding() {
    assertThat(TEAM.findings()).isEmpty();
    assertThat(TEAM.audit().countWired(Answer.YES)).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ops/alerts/more.yml          | ''
      ops/alerts/more.yaml         | error not-loaded
      ops/alerts/team/more.yml     | error not-loaded
      ops/more.yml                 | error not-loaded
      ops/.hidden/more.yml         | error not-loaded
      ops/alerts/more.yml.tmpl     | ''
      library/mixin/more.yml       | note not-loaded
      examples/more.yml            | ''
      ops/node_modules/a/more.yml  | ''
      """)
  void aFileIsLoadedIfItsMountedPathMatches(String name, String expected) {
    assertThat(TEAM.adding(name, MORE).findings()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ./ops/alerts:/etc/prometheus/rules/:ro                                 | YES
      { type: bind, source: ./ops/alerts, target: /etc/prometheus/rules }    | YES
      ./ops/alerts/shop.yml:/etc/prometheus/rules/renamed.yml                | YES
      ./ops/alerts:/etc/prometheus/alerts                                    | NO
      data:/prometheus                                                       | NO
      rules:/etc/prometheus/rules                                            | YES
      /srv/rules:/etc/prometheus/rules                                       | YES
      ${RULES:-./rules}:/etc/prometheus/rules                                | YES
      ./generated:/etc/prometheus/rules                                      | YES
      """)
  void aMountFromOutsideIsTakenToHoldTheFileWhoseNameFits(String volume, Answer expected) {
    assertThat(
            TEAM.replacing("./ops/alerts:/etc/prometheus/rules", volume)
                .path("WebDown")
                .loaded()
                .answer())
        .isEqualTo(expected);
  }

  @Test
  void aBuildOrAnOverrideCanAddTheFile() {
    String mount = "      - ./ops/alerts:/etc/prometheus/rules\n";
    Team unmounted = TEAM.replacing(mount, "");

    assertThat(unmounted.findings()).isEqualTo("error not-loaded");
    assertThat(unmounted.adding("compose.yaml", "    build: ops\n").findings()).isEmpty();
    assertThat(
            unmounted
                .adding("compose.prod.yaml", "services:\n  prometheus:\n    volumes:\n" + mount)
                .findings())
        .isEmpty();
  }

  @Test
  void aScriptThatDeploysTheFileLeavesOnlyANote() {
    Team team = TEAM.adding("ops/more.yml", MORE);

    assertThat(team.adding("deploy.sh", "scp ops/more.yml monitor:").findings())
        .isEqualTo("note not-loaded");
    assertThat(team.adding("lint.sh", "promtool check rules ops/more.yml").findings())
        .isEqualTo("error not-loaded");
  }

  @Test
  void aPrivateImageOrAnUploadCanDeployTheRules() {
    Team unmounted = TEAM.replacing("./ops/alerts:/etc/prometheus/rules", "data:/prometheus");

    assertThat(unmounted.replacing("prom/prometheus:", "shop/prometheus:").findings()).isEmpty();
    assertThat(unmounted.adding("deploy.sh", "mimirtool rules sync ops/alerts/*").findings())
        .isEqualTo("note not-loaded");
  }

  @Test
  void anInvalidFileStopsItsServer() {
    for (Team team :
        List.of(
            TEAM.adding("ops/alerts/more.yml", MORE.replace("== 0", "==")),
            TEAM.adding("ops/prometheus.yml", "  - job_name: machines"),
            TEAM.adding("ops/alerts/more.yml", MORE + "]"),
            TEAM.adding("ops/alerts/more.yml", "retention: 5d"),
            TEAM.adding(
                "ops/alerts/more.yml", MORE.replace("up == 0", "'mad_over_time(up[5m]) > 1'")),
            TEAM.replacing("node_load5", "holt_winters(node_load5[5m], 0.5, 0.5)"),
            TEAM.adding("ops/prometheus.yml", "    scrape_timeout: 30s"))) {
      assertThat(team.findings()).isEqualTo("error invalid-file");
      assertThat(team.path("WebDown").isWired()).isEqualTo(Answer.NO);
    }
  }

  @Test
  void aConfigurationThatNothingRunsDoesNotProveThatRulesAreLoaded() {
    Team team =
        TEAM.replacing("rules/*.yml", "")
            .adding("ops/spare.yml", Team.PROMETHEUS.replace("rules/", "alerts/"));

    assertThat(team.path("WebDown").loaded().answer()).isEqualTo(Answer.UNKNOWN);
  }

  @Test
  void aListedDirectoryIsNoExample() {
    Team team =
        TEAM.replacing("rules/*.yml", "rules/*.yml, rules/vendor/*.yml")
            .adding("ops/alerts/vendor/more.yml", MORE);

    assertThat(team.path("More").isWired()).isEqualTo(Answer.YES);
  }

  @Test
  void aPathThatMatchesNothingIsReported() {
    assertThat(TEAM.replacing("rules/*.yml", "rules/*.yml, slo.yml").findings())
        .isEqualTo("note missing-rule-file");
  }

  @Test
  void oneInvalidRuleKeepsItsFileFromLoading() {
    Team team = TEAM.replacing("node_load5 > 8", "node_load5 >");

    assertThat(team.without("ops/prometheus.yml").findings()).isEqualTo("error invalid-file");

    assertThat(team.findings()).isEqualTo("error invalid-file");
    assertThat(team.path("WebDown").isWired()).isEqualTo(Answer.NO);
  }

  @Test
  void theEntriesOfAConfigMapHaveTheirOwnLines() {
    String manifests =
        """
        kind: Deployment
        metadata: { name: prometheus }
        spec:
          template:
            spec:
              containers: [{ image: prom/prometheus, volumeMounts: [{ name: files, mountPath: /etc/prometheus }] }]
              volumes: [{ name: files, configMap: { name: monitoring } }]
        ---
        kind: ConfigMap
        metadata: { name: monitoring }
        data:
          shop.yml: |
        """
            + Team.RULES.indent(4)
            + "  prometheus.yml: |\n"
            + Team.PROMETHEUS.indent(4);
    Team team = new Team(Map.of("all.yaml", manifests));

    assertThat(team.findings()).isEqualTo("error not-loaded, note wrong-address");
    assertThat(team.outcome().messagesOf("wrong-address")).contains("but no Service");
    assertThat(team.replacing("rules/*.yml", "shop.yml").path("WebDown").loaded().answer())
        .isEqualTo(Answer.YES);
    assertThat(team.path("WebDown").alert().origin()).hasToString("all.yaml:16");
  }

  @Test
  void rulesThatCannotBeReadAreNamed() {
    assertThat(
            TEAM.adding("chart/Chart.yaml", "name: shop")
                .adding(
                    "chart/templates/rules.yaml",
                    "{{- if .Values.on }}\nkind: PrometheusRule\n{{- end }}")
                .findings())
        .isEqualTo("note not-read");
    assertThat(TEAM.adding("values.yaml", "alerts: [{alert: More, expr: up, above: 1}]").findings())
        .isEqualTo("note not-read");
  }

  @Test
  void anInvalidFileThatNothingLoadsIsANote() {
    assertThat(TEAM.adding("ops/more.yml", MORE + "]").findings()).isEqualTo("note invalid-file");
  }

  @Test
  void onlyTheFirstDocumentOfAFileIsLoaded() {
    Outcome outcome = TEAM.adding("ops/alerts/shop.yml", "---\n" + MORE).outcome();
    assertThat(outcome.findings()).isEqualTo("error not-loaded");
    assertThat(outcome.path("WebDown").isWired()).isEqualTo(Answer.YES);
  }

  @Test
  void aFunctionOfPrometheus2IsAuditedForThatVersion() {
    Outcome outcome =
        TEAM.replacing("node_load5", "holt_winters(node_load5[5m], 0.5, 0.5)")
            .replacing("v3.5.0", "v2.53.0")
            .outcome();
    assertThat(outcome.findings()).isEmpty();
    assertThat(outcome.path("LoadHigh").isWired()).isEqualTo(Answer.YES);
  }

  @Test
  void aKeyThatANewerVersionMayHaveGivesUnknown() {
    Team team = TEAM.adding("ops/prometheus.yml", "    sharding: 4");
    assertThat(team.path("WebDown").isWired()).isEqualTo(Answer.NO);
    assertThat(team.replacing("v3.5.0", "latest").path("WebDown").isWired())
        .isEqualTo(Answer.UNKNOWN);
  }

  @Test
  void aFileIsPlacedByItsNameOnlyUnderAnAssumption() {
    Outcome outcome = TEAM.without("compose.yaml").adding("library/more.yml", MORE).outcome();
    assertThat(outcome.path("WebDown").loaded().assumptions())
        .contains(RulePatterns.PLACED_BY_NAME);
    assertThat(outcome.path("More").loaded().answer()).isEqualTo(Answer.UNKNOWN);
  }

  @Test
  void aRuleWithTemplatedNumbersIsFollowedButNotJudgedByThem() {
    Team team =
        TEAM.adding(
            "ops/alerts/more.yml.j2",
            """
            groups:
              - name: more
                rules:
                  - alert: More
                    expr: avg_over_time(up{job="machines"}[{{ minutes }}m]) > {{ limit }}
                    for: {{ delay }}
            """);
    assertThat(team.findings()).isEmpty();
    assertThat(team.path("More").isWired()).isEqualTo(Answer.YES);
    assertThat(team.path("More").loaded().assumptions()).contains(StandIns.ASSUMPTION);
    assertThat(team.replacing("\"machines\"", "\"machine\"").findings())
        .isEqualTo("error not-scraped");
    assertThat(
            team.replacing("{{ delay }}", "1h")
                .replacing("avg_over_time", "changes")
                .replacing("{{ limit }}", "500")
                .findings())
        .isEmpty();
  }

  @Test
  void unquotedBracesAreAnErrorOnlyAroundTheVariablesOfAnAlert() {
    String annotations =
        "        annotations:\n          text: '{{ $value }}'\n          host: %s\n";
    assertThat(
            TEAM.adding("ops/alerts/shop.yml", annotations.formatted("{{ $labels.host }}"))
                .findings())
        .contains("error invalid-file");
    assertThat(TEAM.adding("ops/alerts/shop.yml", annotations.formatted("{{ host }}")).findings())
        .contains("note not-read")
        .doesNotContain("error");
  }

  @Test
  void aChartHasOneNoteForAllItsTemplates() {
    String template = "kind: PrometheusRule\nspec: {{ .Values.rules }}";
    assertThat(
            TEAM.adding("chart/Chart.yaml", "name: shop")
                .adding("chart/templates/a.yaml", template)
                .adding("chart/templates/b.yaml", template)
                .findings())
        .isEqualTo("note not-read");
  }

  @Test
  void inputsWithoutMonitoringAreRefused() {
    assertThatThrownBy(() -> new Team(Map.of("compose.yaml", Team.COMPOSE)).audit())
        .isInstanceOf(NothingToAuditException.class)
        .hasMessageContaining("found no rules");
  }

  @Test
  void anUploadedDraftCountsOnlyOnceItIsEdited() {
    Team team =
        Team.ON_COMPOSE
            .adding("project/alertmanager.yml", Team.ROUTING)
            .adding("project/.skew/alertmanager.yml", Team.ROUTING);

    assertThat(team.audit().routings()).hasSize(1);
    assertThat(team.adding("project/alertmanager.yml", "# edited").audit().routings()).hasSize(2);
  }
}
