package dev.skew.monitoring.input;

import static dev.skew.monitoring.Summaries.assertOnly;
import static dev.skew.monitoring.Summaries.list;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.Problem;
import dev.skew.monitoring.Sample;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.SourceText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RuleArgumentsTest {
  private static final String RULES = "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]";

  @TempDir private Path root = Path.of("");

  private RuleFiles read(Sample sample, String... arguments) throws IOException {
    sample.writeTo(root);
    return RuleFiles.read(
        Stream.of(arguments).map(root::resolve).toList(), Model.DEFAULT, RuleFile.Dialect.DEFAULT);
  }

  private static String inSecret(String text) {
    return "{kind: Secret, data: {a.yml: "
        + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))
        + "}}";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b.yml       | RULES                        | 2 | ''
          b.yml       | groups: []                   | 2 | contains no rules
          other/b.yml | ''                           | 1 | not rule files: other/b.yml
          a.old.yml   | RULES                        | 1 | tests or examples: a.old.yml
          b.yml       | shop: [{alert: A, expr: up}] | 2 | ''
          b.yml       | shop: [{alert: A, expr: up, above: 1}] | 1 | rules not read
          b.yml       | shop: {groups: [{name: b, rules: [{alert: A, expr: up, for: soon}]}]} | 2 | until the template is rendered
          up.sh       | exit                         | 1 | ''
          """)
  void aDirectoryAccountsForEachOfItsFiles(String file, String text, int files, String note)
      throws IOException {
    RuleFiles read =
        read(Sample.of("a.yml", RULES).with(file, text.replace("RULES", RULES)), "", "a.yml");

    assertThat(read.sources()).hasSize(files);
    assertOnly(read.merged().notes(), note);
  }

  @Test
  void theProblemsOfAllFilesAreReportedTogether() {
    Sample sample =
        Sample.of("a.yml", RULES + "]")
            .with("b.yml", inSecret(RULES.replace("== 0", "==")))
            .with("none/up.sh", "");

    assertThatThrownBy(() -> read(sample, "", "none"))
        .hasMessageContainingAll("a.yml:1:", "b.yml:1:", "none: no rule files")
        .hasMessageNotContaining("extracted");
  }

  @Test
  void anUnreadableFileIsAnErrorOnlyIfItSeemsToHaveRules() throws IOException {
    Sample sample = Sample.of("rules/a.yml", RULES);
    Files.createSymbolicLink(root.resolve("far.yml"), Path.of("gone"));

    assertOnly(read(sample, "").notes(), "not read: ");

    Files.createSymbolicLink(root.resolve("rules/near.yml"), Path.of("gone"));

    assertThatThrownBy(() -> read(sample, ""))
        .hasMessageContaining("near.yml: broken symbolic link");
  }

  @Test
  void aRuleTestIsSkippedOnlyAmongOtherFiles() throws IOException {
    Sample sample = Sample.of("a.yml", RULES).with("test.yml", "rule_files: [a.yml]");

    assertOnly(read(sample, "a.yml", "test.yml").notes(), "test.yml: skipped");
    assertThatThrownBy(() -> read(sample, "test.yml")).hasMessageContaining("test.yml:1:");
  }

  @Test
  void promtoolGetsAPlainCopyOfRulesThatItCannotLoad() throws IOException {
    Sample sample = Sample.of("a.yml", RULES).with("secret.yml", inSecret(RULES));
    Path test = root.resolve("shop.tests.yml");

    RuleFiles extracted = read(sample, "secret.yml");

    assertThat(read(sample, "a.yml").prepareForTest(test).names()).containsExactly("a.yml");
    assertThat(extracted.files().get(0).rules().name()).endsWith("secret.yml (extracted)");
    assertThat(extracted.prepareForTest(test).names()).containsExactly("shop.plain-rules.yml");
    assertThat(root.resolve("shop.plain-rules.yml")).content().contains("Down");
  }

  @Test
  void onlyTheRulesThatPromtoolCannotLoadAreCopied() throws IOException {
    Sample sample =
        Sample.of("a.yml", RULES).with("secret.yml", inSecret(RULES.replace("Down", "Gone")));

    RuleFiles.TestedFiles tested =
        read(sample, "secret.yml", "a.yml").prepareForTest(root.resolve("shop.tests.yml"));

    assertThat(tested.names()).containsExactly("a.yml", "shop.plain-rules.yml");
    assertThat(tested.groups()).hasSize(2).extracting(RuleGroup::name).doesNotHaveDuplicates();
    assertThat(root.resolve("shop.plain-rules.yml"))
        .content()
        .contains("Gone")
        .doesNotContain("Down");
  }

  @Test
  void filesWithoutAnyRuleAreOfNoUse() throws IOException {
    Sample sample = Sample.of("a.yml", RULES).with("b.yml", "groups: [{name: a, rules: []}]");

    assertThat(ScenarioRules.requireUsable(read(sample, "a.yml")).groups()).hasSize(1);
    assertThatThrownBy(() -> ScenarioRules.requireUsable(read(sample, "b.yml")))
        .hasMessageContaining("no usable rules");
  }

  @Test
  void aDirectoryListsItsWiringAndTheRoutingsOfItsAlertmanagers() throws IOException {
    Sample.of("a.yml", RULES)
        .with("p.yml", "rule_files: [a.yml]")
        .with("service.yml", "kind: Service")
        .with("routing.yml", "{route: {receiver: a}, receivers: [{name: a}]}")
        .with("broken.yml", "route: {}\nreceivers: [")
        .writeTo(root);

    MonitoringDirectory directory = new MonitoringDirectory(root);

    assertThat(directory.files()).hasSize(5);
    assertThat(directory.rulesIn(directory.files().get(0).name()))
        .map(FoundRules::text)
        .contains(RULES);
    assertThat(directory.wiringFiles())
        .containsExactly(root.resolve("p.yml"), root.resolve("service.yml"));
    assertThat(directory.routings())
        .noneMatch(FoundRouting::isCompiled)
        .map(each -> FileNames.last(each.file()))
        .containsExactly("broken.yml", "routing.yml");
    assertThat(RuleFiles.routing(root.resolve("routing.yml")).root().receiver()).isEqualTo("a");
  }

  @Test
  void valuesThatTheDefaultsOfTheirChartWouldBreakAreReadWithANote() {
    Routing routing =
        RuleFiles.routing(
            new SourceText(
                "values.yaml",
                "alertmanager: {config: {route: {receiver: a}, receivers: [{name: a}]}}"));

    assertThat(routing.root().receiver()).isEqualTo("a");
    assertThat(list(routing.notes(), Problem::message)).contains("refuses this routing");
  }
}
