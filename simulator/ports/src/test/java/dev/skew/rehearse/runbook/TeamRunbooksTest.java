package dev.skew.rehearse.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TeamRunbooksTest {

  private static final List<SourceText> FILES =
      Stream.of(
              "HighErrorRate.md",
              "db/overview.md",
              "web/overview.md",
              "disk full/README.md",
              "Other.md")
          .map(name -> new SourceText(name, "text"))
          .toList();

  @ParameterizedTest
  @CsvSource({
    "https://wiki.example.com/runbooks/high-error-rate/, HighErrorRate",
    "https://git.example.com/ops/blob/main/HighErrorRate.md?plain=1#overview, HighErrorRate",
    "https://wiki.example.com/pages/123/High+Error+Rate, HighErrorRate",
    "https://docs.example.com/all.html#high_error_rate, HighErrorRate",
    "https://docs.example.com/runbooks/web/overview.html, web-overview",
    "https://docs.example.com/disk%20full/index.html, disk-full",
    "https://docs.example.com/100%/{{ $labels.alertname }}, Other"
  })
  void anAlertRefersToTheFileThatItsUrlOrNameMatches(String url, String name)
      throws BadFileException {
    String rules =
        "groups: [{name: a, rules: [{alert: OTHER, expr: up, annotations: {runbook_url: '%s'}}]}]"
            .formatted(url);
    AlertingConfig alerting =
        AlertingConfig.of(RuleFile.read("rules", rules, RuleFile.Dialect.DEFAULT).groups());

    assertThat(TeamRunbooks.read(FILES, alerting.alerts()))
        .filteredOn(runbook -> !runbook.alerts().isEmpty())
        .extracting(Runbook::name)
        .containsExactly(name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# Disk full\nbody",
        "\uFEFF\r\n## Disk full\r\nbody\r\n",
        "Disk full\n===\nbody",
        "<!-- generated -->\n\n#\u00a0Disk full\nbody",
        "---\ntitle: \"Disk full\"\nweight: 20\n---\nbody",
        "# Disk\u001b full\nbody"
      })
  void aDocumentHasATitleAndOnlyPrintableText(String text) throws BadFileException {
    Runbook runbook = TeamRunbooks.read(List.of(new SourceText("a.md", text)), List.of()).get(0);

    assertThat(runbook.symptom()).isEqualTo("Disk full");
    assertThat(runbook.markdown()).endsWith("body").doesNotContain("\r", "\u001b", "weight");
  }

  @Test
  void namesThatDifferOnlyInPunctuationAreTheSame() throws BadFileException {
    assertThatThrownBy(() -> read("disk-full.md", "Disk_Full.md"))
        .hasMessageContaining("also named disk-full");
    assertThat(read("db/disk-full.md", "web/disk_full.md"))
        .extracting(Runbook::name)
        .containsExactly("db-disk-full", "web-disk_full");
  }

  private static List<Runbook> read(String... names) throws BadFileException {
    return TeamRunbooks.read(
        Stream.of(names).map(name -> new SourceText(name, "text")).toList(), List.of());
  }
}
