package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.format.AuditDocument;
import dev.skew.audit.format.AuditJson;
import dev.skew.audit.format.AuditSarif;
import dev.skew.kernel.text.JsonText;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.runs.document.MarkdownWriter;
import dev.skew.runs.document.TerminalWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditFormatsTest {
  private static final Audit AUDIT =
      Team.ON_COMPOSE
          .adding(
              "ops/my #1.yml",
              "groups: [{name: a, rules: [{alert: \"<b>[x](1)|\\n::error\\e\", expr: up == 0}]}]")
          .audit();

  @Test
  void aNameCannotStartALineOrControlTheTerminal() {
    assertThat(text(AUDIT, true))
        .anyMatch(line -> line.contains("::error"))
        .allMatch(line -> line.matches("\\P{Cc}*"));
  }

  @Test
  void hundredsOfFindingsOpenWithOneScreen() {
    Team team = Team.ON_COMPOSE;
    for (int i = 0; i < 200; i++) {
      team =
          team.adding(
              "ops/" + "long".repeat(30) + i + ".yml",
              "groups: [{name: a, rules: [{alert: A%d, expr: up == 0}]}]".formatted(i));
    }

    List<String> lines = text(team.audit(), false);

    assertThat(lines.stream().takeWhile(line -> !line.contains(": error: ")))
        .hasSizeLessThanOrEqualTo(24)
        .allMatch(line -> line.length() <= 100)
        .anyMatch(line -> line.startsWith("  - Fix ops/long"))
        .endsWith("    skew tune RULES --prometheus URL --from 30d", "");
  }

  @Test
  void anAuditWithoutFindingsSaysSo() {
    assertThat(text(Team.ON_COMPOSE.audit(), false))
        .contains("  - Nothing to fix in what was read.");
    assertThat(text(AUDIT, false)).noneMatch(line -> line.contains("Nothing to fix"));
  }

  @Test
  void aSilencedErrorIsNotCalledNothingToFix() {
    String rules =
        """
        groups:
          - name: a
            rules:
              - alert: A # skew ignore not-loaded: ships in May
                expr: up == 0
        """;

    assertThat(text(Team.ON_COMPOSE.adding("ops/later.yml", rules).audit(), false))
        .anyMatch(line -> line.contains("Check that the silenced findings"))
        .noneMatch(line -> line.contains("Nothing to fix"));
  }

  @Test
  void markdownEscapesNames() {
    assertThat(markdown(AUDIT))
        .anyMatch(line -> line.startsWith("| \\<b\\>\\[x\\](1)\\| ::error"))
        .noneMatch(line -> line.contains("<b>"));
  }

  @Test
  void sarifHasTheRuleAndThePlaceOfAFinding() {
    JsonNode run = sarif(AUDIT);

    assertThat(run.at("/results/0/ruleId"))
        .isIn(run.at("/tool/driver/rules").findValues("id"))
        .hasToString("\"not-loaded\"");
    assertThat(run.at("/results/0/locations/0/physicalLocation"))
        .hasToString(
            "{\"artifactLocation\":{\"uri\":\"ops/my%20%231.yml\"},\"region\":{\"startLine\":1}}");
    assertThat(run.at("/results/0/message/text").asText()).contains("\\[x\\](1)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[{ routing_key: *hunter2 }]", "hunter2"})
  void anErrorInAReceiverDoesNotShowItsCredential(String invalid) {
    Audit audit = Team.ON_COMPOSE.replacing("[{ routing_key: hunter2 }]", invalid).audit();

    assertThat(JsonText.object(json -> AuditJson.write(json, audit)))
        .contains("invalid-file")
        .doesNotContain("hunter2");
  }

  @Test
  void sarifExplainsEveryCheckWithinTheLimitsOfCodeScanning() {
    JsonNode rules = sarif(AUDIT).at("/tool/driver/rules");

    assertThat(rules.findValuesAsText("id"))
        .hasSameSizeAs(Checks.described())
        .doesNotHaveDuplicates();
    assertThat(rules)
        .allSatisfy(
            rule ->
                assertThat(rule.at("/fullDescription/text").asText())
                    .hasSizeBetween(10, 1024)
                    .doesNotContain("]("));
  }

  @Test
  void sarifPutsAFindingOnAServerInAFile() {
    AuditFinding finding =
        CheckInfo.of("target-down", List.of(), "")
            .note(Origin.measured("http://prometheus:9090"), "is down", "start it");
    AlertName alert = new AlertName("Down", Origin.stated("rules.yml", 4));
    List<AuditFinding> findings = List.of(finding, finding, finding.affecting(List.of(alert)));

    JsonNode run =
        sarif(
            new Audit(
                List.of(), findings, List.of(), List.of(), List.of(), List.of(), Optional.empty()));

    assertThat(run.findValuesAsText("uri"))
        .containsExactly("prometheus-server", "prometheus-server", "rules.yml");
    assertThat(run.findValues("partialFingerprints")).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void markdownHasTheUnknownsAndTheAssumptions() {
    AlertName alert = new AlertName("Down", Origin.stated("rules.yml", 4));
    List<AlertPath> paths =
        Stream.of(
                Conclusion.unknown(Doubt.NO_ROUTING),
                Conclusion.yes(Origin.ASSUMED.says("series have no team")))
            .map(each -> new AlertPath(alert, each, each, each, each, List.of()))
            .toList();

    assertThat(
            markdown(
                new Audit(
                    paths,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty())))
        .containsSubsequence(
            "## Unknown answers",
            "  - alert: Down",
            "  - to settle it: " + Doubt.NO_ROUTING.remedy(),
            "## The answers assume that",
            "- series have no team (1 alert)");
  }

  private static JsonNode sarif(Audit audit) {
    return JsonText.tree(json -> AuditSarif.write(json, audit, "1", place -> place)).at("/runs/0");
  }

  private static List<String> text(Audit audit, boolean isVerbose) {
    return TerminalWriter.text(AuditDocument.of(audit, isVerbose)).lines().toList();
  }

  private static List<String> markdown(Audit audit) {
    return MarkdownWriter.page(AuditDocument.of(audit, true)).lines().toList();
  }
}
