package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.report.TuneDocument;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.alerts.report.TuneReport;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.TerminalWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TuneOpeningTest {

  @Test
  void manyUntestedRulesFitOnAScreenAndAreNotCalledGood(@TempDir Path directory)
      throws IOException {
    String rules =
        IntStream.range(0, 100)
            .mapToObj(
                i -> "{alert: %s%d, expr: zebra_stripes > %d}".formatted("Long".repeat(30), i, i))
            .collect(Collectors.joining(", "));
    Files.writeString(directory.resolve("many.yml"), "groups: [{name: a, rules: [" + rules + "]}]");

    TuneReport report = new CaseFiles(directory).tune("many.yml").report();

    TuneDocument content = new TuneDocument(report, false, false);
    List<String> lines = content.forTerminal().opening().lines();
    assertThat(lines).hasSizeLessThanOrEqualTo(24).allMatch(line -> line.length() <= 100);
    String markdown = Printer.plainText(printer -> TuneFormat.MARKDOWN.write(content, printer));
    for (String text : List.of(String.join("\n", lines), markdown, report.html(false))) {
      assertThat(text)
          .containsSubsequence(
              "No rule could be tested",
              "What to do",
              "See below why",
              "skew tune RULES --prometheus URL")
          .doesNotContain("Nothing to fix");
    }
  }

  @Test
  void aReportWithoutAMapHasThreeTasksAndCountsTheOthers(@TempDir Path directory)
      throws IOException {
    CaseFiles files = new CaseFiles(directory);
    files.rules(
        "rules.yml",
        "alert: Always, expr: zebra_stripes == bool 0",
        "alert: Never, expr: zebra_stripes > 5 < 3",
        "alert: Unknown, expr: zebra_stripes > 1");
    TuneReport report = files.tune("rules.yml").report();

    String brief = TerminalWriter.text(new TuneDocument(report, false, false).forTerminal());
    String whole = TerminalWriter.text(new TuneDocument(report, true, false).forTerminal());

    assertThat(brief.lines().filter(line -> line.startsWith("  - "))).hasSize(3);
    assertThat(brief).contains("--verbose also lists 1 further step").doesNotContain("Next, score");
    assertThat(whole).containsSubsequence("More to do", "Next, score");
  }
}
