package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.repository.Container;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Compose service that extends another is audited as if it were written in place. */
class ComposeExtendsTest {
  private static final String SERVER =
      Team.COMPOSE.substring(Team.COMPOSE.indexOf("  prometheus:"));
  private static final String RULES_MOUNT = "      - ./ops/alerts:/etc/prometheus/rules\n";

  private static Team extending(String file, String template, String settings) {
    String service = "  prometheus: { extends: { file: %s, service: prometheus }, %s }\n";
    return Team.ON_COMPOSE
        .replacing(SERVER, service.formatted(file, settings))
        .adding(file, "services:\n" + template);
  }

  @Test
  void rulesThatNeitherServiceMountsAreNotLoaded() {
    Team team = extending("common.yaml", SERVER.replace(RULES_MOUNT, ""), "");

    assertThat(team.findings())
        .contains("error not-loaded")
        .isEqualTo(Team.ON_COMPOSE.replacing(RULES_MOUNT, "").findings());
    assertThat(team.path("WebDown").isWired()).isEqualTo(Answer.NO);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          restart: always                                             | YES
          volumes: [./ops/alerts:/other]                              | YES
          volumes: [./ops/alertmanager.yml:/etc/prometheus/rules]     | NO
          volumes: !override [./ops/prometheus.yml:/etc/prometheus/prometheus.yml] | NO
          networks: [back]                                            | NO
          """)
  void theServiceAddsToWhatItExtendsOrReplacesIt(String settings, Answer isWired) {
    assertThat(extending("common.yaml", SERVER, settings).path("WebDown").isWired())
        .isEqualTo(isWired);
  }

  @Test
  void pathsStartAtTheFileThatStatesThemAndATemplateIsNoContainer() {
    String template = SERVER.replace(RULES_MOUNT, "").replace("./ops/", "./");
    Team team =
        extending("ops/base.yaml", template, "volumes: [./ops/alerts:/etc/prometheus/rules]");

    assertThat(team.findings()).isEmpty();
    assertThat(team.path("WebDown").isWired()).isEqualTo(Answer.YES);
    assertThat(team.wiring().containers()).map(Container::name).containsOnlyOnce("prometheus");
  }

  @Test
  void aFileThatOnlyExtendsIsRead() {
    Team team =
        Team.ON_COMPOSE
            .replacing(SERVER, "")
            .adding(
                "ops/base.yaml", "services:\n" + SERVER.replace("./ops/", "./") + "      - ..:/all")
            .adding(
                "live.yaml",
                "services: { live: { extends: { file: ops/base.yaml, service: prometheus } } }");

    assertThat(team.wiring().containers())
        .filteredOn(each -> each.name().equals("live"))
        .flatMap(each -> each.pathsOf("ops/prometheus.yml"))
        .containsExactly("/etc/prometheus/prometheus.yml", "/all/ops/prometheus.yml");
  }

  @Test
  void aMisspelledSourceInTheExtendedServiceIsReported() {
    String template = SERVER.replace("./ops/", "./").replace("./alerts", "./alert");

    assertThat(extending("ops/base.yaml", template, "").findings()).contains("broken-reference");
  }

  @ParameterizedTest
  @CsvSource({"prometheus", "absent", "'{ file: absent.yaml, service: prometheus }'"})
  void whatCannotBeFollowedMayMountTheRules(String reference) {
    Team team = Team.ON_COMPOSE.replacing(RULES_MOUNT, "    extends: " + reference + "\n");

    assertThat(team.findings()).doesNotContain("error").contains("note invalid-file");
    assertThat(team.path("WebDown").isWired()).isEqualTo(Answer.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"prometheus, UNKNOWN", "alertmanager, UNKNOWN", "web, UNKNOWN", "host, YES"})
  void anUnreadBaseLeavesOnlyWhatDependsOnTheServiceUnknown(String service, Answer isWired) {
    String definition = "(?m)^  %s:.*\n(    .*\n)*".formatted(service);
    String extending = "  %s: { extends: { file: common.yaml, service: base } }\n";
    Team missing =
        Team.ON_COMPOSE.replacing(
            Team.COMPOSE, Team.COMPOSE.replaceFirst(definition, extending.formatted(service)));
    Team invalid = missing.adding("common.yaml", "services: { base: { image: [a");

    assertThat(missing.path("WebDown").isWired()).isEqualTo(isWired);
    assertThat(invalid.path("WebDown").isWired()).isEqualTo(isWired);
  }
}
