package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.format.AuditDocument;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Audits small repositories, each of which is sound or has one way to lose its alerts. */
class AuditCasesTest {
  private static final Path CASES =
      Checkout.path("simulator/jobs/audit/src/test/resources/audit-cases");

  /** Each directory, whether its alerts are wired, and the checks that fail. */
  private static final String RESULTS =
      """
          control-files           | YES        | ''
          control-operator        | YES        | ''
          stack-exporters         | YES YES    | ''
          route-on-team           | YES        | ''
          other-program           | YES        | ''
          text-only               | YES        | ''
          count-or-absent         | YES        | ''
          config-in-workdir       | ''         | ''
          one-cause-many-errors   | NO         | no-such-value
          half-a-fix              | UNKNOWN    | short-window
          no-such-metric          | NO NO      | not-exported not-exported
          container-name          | UNKNOWN    | misspelled-label
          collector-off-in-ansible | NO        | dropped-metric
          route-value             | YES        | unused-route misspelled-label
          dead-but-wired          | NO UNKNOWN | unreachable-threshold name-contradicts-selector
          wrong-fix               | NO         | own-partner
          v3-integer-le           | NO         | no-such-value
          v3-subquery             | NO         | short-window
          v3-holt-winters         | NO NO      | invalid-file
          branch-inhibition       | NO YES     | inhibited-page
          branch-swallows         | NO YES     | not-delivered
          chart-inherited-root    | NO         | not-delivered misspelled-label
          jinja-job               | NO         | not-scraped no-alertmanager
          global-unknown-key      | NO         | unknown-key
          scrapeconfig-unselected | NO         | not-selected
          branch-always-muted     | NO         | not-delivered
          branch-other-namespace  | NO         | not-delivered
          chart-default-routing   | NO         | not-delivered
          chart-receivers-only    | NO         | not-delivered
          undefined-template      | NO         | not-delivered
          branch-unknown-interval | NO         | invalid-file
          chart-null-receiver     | NO         | invalid-file
          stack-null-receiver     | NO         | invalid-file
          receiver-incomplete     | NO         | invalid-file
          receiver-without-key    | NO         | invalid-file
          glob-directory          | NO         | invalid-file
          target-url              | NO         | invalid-file
          v2-group-labels         | NO         | invalid-file
          v3-agent                | NO         | invalid-file
          v3-api-v1               | NO         | invalid-file
          monitor-lookahead       | NO         | invalid-file
          monitor-scrape-class    | NO         | invalid-file
          monitor-timeout         | NO         | invalid-file
          chart-no-spec           | NO         | not-loaded
          chart-values-rules      | NO         | not-loaded
          namespace-label         | NO         | not-loaded
          vmalert-selector        | NO         | not-loaded
          enforced-namespace      | NO         | not-scraped
          grafana-job             | NO         | not-scraped
          scrape-config-files     | NO         | not-scraped
          scrape-config-job       | NO         | not-scraped
          ignored-namespaces      | NO         | empty-monitor
          monitor-port-number     | NO         | empty-monitor
          monitor-target-port     | NO         | empty-monitor
          monitor-removed         | YES        | ''
          job-is-monitor-name     | NO         | not-scraped
          default-alerts-blind    | ''         | not-selected
          am-control              | YES        | ''
          am-inline-variable      | NO         | not-delivered
          am-inline-field         | NO         | not-delivered
          am-template-syntax      | NO         | not-delivered
          am-always-muted         | NO         | not-delivered
          am-scheme               | NO         | wrong-address
          prom-slow-scrape        | NO         | slow-scrape
          prom-labelkeep          | NO         | empty-job
          prom-targets-file       | NO         | invalid-file
          prom-rule-limit         | YES        | group-limit
          compose-extends         | NO         | not-loaded
          op-control              | YES        | ''
          op-am-port              | NO         | wrong-address
          op-two-auths            | NO         | invalid-file
          op-cert-without-key     | NO         | invalid-file
          op-probe-port           | NO         | invalid-file
          gf-control              | YES        | ''
          gf-uid-characters       | NO         | invalid-file
          gf-range-reversed       | NO         | invalid-file
          gf-unknown-type         | NO         | invalid-file
          gf-bad-for              | NO         | invalid-file
          gf-dangling-ref         | NO         | broken-provisioning
          """;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = RESULTS)
  void answersForEachAlertAndFailsForTheCause(String directory, String wired, String checks) {
    Audit audit = audit(directory);

    assertThat(
            audit.alerts().stream()
                .map(each -> each.isWired().name())
                .collect(Collectors.joining(" ")))
        .isEqualTo(wired);
    assertThat(audit.defects().stream().map(AuditFinding::check).collect(Collectors.joining(" ")))
        .isEqualTo(checks);
    assertThat(audit.defects())
        .flatMap(AuditFinding::alerts)
        .containsAll(
            audit.alerts().stream()
                .filter(each -> each.isWired() != Answer.YES)
                .map(AlertPath::alert)
                .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          route-on-team     | series have no team label
          text-only         | a word of the summary will be blank
          scrape-config-job | fix: select job="scrapeConfig/monitoring/switches"
          grafana-job       | no target has job="shops"
          route-value       | no alert reaches the receiver "pager"
          branch-swallows   | alerts end at the receiver "discard"
          """)
  void saysTheDecisiveThingOnce(String directory, String text) {
    assertThat(TerminalWriter.text(AuditDocument.of(audit(directory), true)).lines())
        .filteredOn(line -> line.contains(text))
        .hasSize(1);
  }

  @Test
  void encryptedFilesShareOneNote(@TempDir Path directory) throws IOException {
    for (String name : List.of("cart", "stock", "web")) {
      Files.writeString(
          directory.resolve(name + ".yaml"),
          "\0GITCRYPT\0\u00ff\u00fe\u0090" + name,
          StandardCharsets.ISO_8859_1);
    }
    List<RepositoryFile> files =
        Stream.of(CASES.resolve("control-operator"), directory)
            .flatMap(each -> RepositoryFile.at(each).stream())
            .toList();

    Audit audit = Auditor.ofFiles(Wiring.read(files));

    assertThat(audit.findings()).map(AuditFinding::check).containsExactly("not-read");
    assertThat(audit.alerts()).map(AlertPath::isWired).containsExactly(Answer.YES);
  }

  static Audit audit(String directory) {
    return Auditor.ofFiles(Wiring.read(RepositoryFile.at(CASES.resolve(directory))));
  }
}
