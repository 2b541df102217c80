package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Skew cannot read affects only what refers to it, and plain rules are read anywhere. */
class LocalDoubtTest {

  private static final Path CASES =
      Checkout.path("simulator/jobs/audit/src/test/resources/audit-cases");
  private static final String ENCRYPTED = "\0GITCRYPT\0\u00ff\u0001\u0090";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          templated-routing   | YES     | ''
          vmrule-params       | UNKNOWN | ''
          rules-in-values     | NO      | error unreachable-threshold
          raw-rules           | NO      | error unreachable-threshold
          nested-stack-values | ''      | error invalid-file
          """)
  void answersWhatTheReadableFilesDecide(String directory, String wired, String defects) {
    Outcome outcome = audit(directory, text -> text);

    assertThat(answers(outcome)).isEqualTo(wired);
    assertThat(outcome.defects()).isEqualTo(defects);
  }

  @Test
  void aTemplateThatCannotBeReadIsNoInvalidFile() {
    Outcome outcome =
        audit("templated-routing", text -> text.replace("route: {", "route: {{ .root }} {["));

    assertThat(outcome.findings()).isEqualTo("note not-read");
    assertThat(answers(outcome)).isEqualTo("UNKNOWN");
  }

  @Test
  void anEncryptedFileThatNothingUsesIsOnlyNamed(@TempDir Path directory) throws IOException {
    copy("encrypted-neighbor", text -> text, directory);

    Outcome outcome = auditWithEncrypted(directory, "prometheus/secrets.yaml");

    assertThat(answers(outcome)).isEqualTo("YES");
    assertThat(outcome.messagesOf("not-read")).contains("encrypted").doesNotContain("UTF-8");
  }

  @Test
  void theValuesOfTheStackAreFoundWithoutTheChartAroundThem() {
    List<RepositoryFile> values =
        RepositoryFile.at(CASES.resolve("nested-stack-values/values.yaml"));

    assertThat(new Outcome(Auditor.ofFiles(Wiring.read(values))).defects())
        .isEqualTo("error invalid-file");
  }

  @Test
  void aListedRuleWithAnEmptyExpressionIsInvalid() {
    assertThat(audit("rules-in-values", text -> text.replace("probe_success < 0", "")).defects())
        .isEqualTo("error invalid-file");
  }

  @Test
  void aVmRuleLacksItsVmAlert() {
    assertThat(audit("vmrule-params", text -> text).path("OrdersDown").loaded().doubt())
        .contains(Doubt.NO_SERVER);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prometheusRule: { enabled: true, RULES }                      | false | YES
          prometheusRule: { enabled: false, RULES }                     | false | UNKNOWN
          prometheusRule: { enabled: true, RULES }                      | true  | UNKNOWN
          prometheusRule: { enabled: true, labels: { release: stack }, RULES } | true | YES
          metrics: { serviceMonitor: {}, rules: { enabled: true, RULES } } | false | YES
          ruler: { rules: { enabled: true, RULES } }                    | false | UNKNOWN
          """)
  void aChartDeploysTheRulesThatItIsAskedFor(String values, boolean needsLabel, Answer loaded) {
    String rules = "rules: [{ alert: ProbeFailed, expr: probe_success == 0 }]";
    Outcome outcome =
        audit(
            "rules-in-values",
            text ->
                text.replaceFirst("(?s)prometheusRule:.*", values.replace("RULES", rules))
                    .replace(
                        "ruleSelectorNilUsesHelmValues: false",
                        "ruleSelectorNilUsesHelmValues: " + needsLabel));

    assertThat(outcome.audit().alerts()).hasSize(1);
    assertThat(outcome.path("ProbeFailed").loaded().answer()).isEqualTo(loaded);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | probe_duration_seconds > {{ .Values.limit }} | {}                          | YES
          true  | probe_success > {{ .Values.limit }}          | {}                          | NO
          false | probe_success == 0                           | {}                          | ''
          true  | probe_success == {{ include "limit" . }}     | {}                          | ''
          true  | probe_success == 0                           | {{ toJson .Values.labels }} | ''
          true  | probe_success >                              | {}                          | ''
          """)
  void theValuesOfAChartFillInTheRulesOfItsTemplates(
      boolean isEnabled, String expression, String labels, String wired) {
    String template =
        """
        {{- if and .Values.enabled (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1") }}
        kind: PrometheusRule
        metadata:
          name: {{ include "shop.fullname" . }}
          labels:
            {{- include "shop.labels" . | nindent 4 }}
        spec:
          groups:
            - name: shop
              rules:
                - alert: Slow
                  expr: %s
                  labels: %s
        {{- end }}
        """;
    List<RepositoryFile> files =
        new ArrayList<>(
            filesOf("rules-in-values", text -> text.replaceFirst("(?s)prometheusRule:.*", "")));
    files.add(file("shop/Chart.yaml", "name: shop"));
    files.add(file("shop/values.yaml", "{ enabled: " + isEnabled + ", limit: 2 }"));
    files.add(file("shop/templates/rules.yaml", template.formatted(expression, labels)));

    Outcome outcome = new Outcome(Auditor.ofFiles(Wiring.read(files)));

    assertThat(answers(outcome)).isEqualTo(wired);
    assertThat(outcome.messagesOf("invalid-file")).isEmpty();
    assertThat(outcome.messagesOf("not-read"))
        .contains(wired.isEmpty() ? "not audited" : "as far as its values");
  }

  @Test
  void anEncryptedRoutingThatAlertmanagerRunsLeavesTheAnswerUnknown(@TempDir Path directory)
      throws IOException {
    copy("control-files", text -> text.replace("./alertmanager.yml", "./secret.yml"), directory);

    Outcome outcome = auditWithEncrypted(directory, "secret.yml");

    assertThat(outcome.audit().unknowns()).map(Unknown::doubt).containsExactly(Doubt.UNREAD_FILE);
  }

  private static void copy(String name, UnaryOperator<String> edit, Path target)
      throws IOException {
    for (RepositoryFile file : filesOf(name, edit)) {
      Files.createDirectories(target.resolve(FileNames.directory(file.path())));
      Files.writeString(target.resolve(file.path()), file.content().get());
    }
  }

  private static Outcome auditWithEncrypted(Path directory, String name) throws IOException {
    Files.writeString(directory.resolve(name), ENCRYPTED, StandardCharsets.ISO_8859_1);
    return new Outcome(Auditor.ofFiles(Wiring.read(RepositoryFile.at(directory))));
  }

  private static Outcome audit(String directory, UnaryOperator<String> edit) {
    return new Outcome(Auditor.ofFiles(Wiring.read(filesOf(directory, edit))));
  }

  private static List<RepositoryFile> filesOf(String directory, UnaryOperator<String> edit) {
    return RepositoryFile.at(CASES.resolve(directory)).stream()
        .map(file -> file.withContent(() -> edit.apply(file.content().get())))
        .toList();
  }

  private static RepositoryFile file(String name, String text) {
    return new RepositoryFile(name, name, () -> text);
  }

  private static String answers(Outcome outcome) {
    return outcome.audit().alerts().stream()
        .map(each -> each.isWired().name())
        .collect(Collectors.joining(" "));
  }
}
