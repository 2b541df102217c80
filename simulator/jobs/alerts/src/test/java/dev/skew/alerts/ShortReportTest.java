package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.report.TuneDocument;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.alerts.report.TuneReport;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.WrappedText;
import dev.skew.map.coverage.MapStage;
import dev.skew.runs.document.Printer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default report of a map is short, and keeps what qualifies its result. */
class ShortReportTest {
  private final SmallSite site;

  ShortReportTest(@TempDir Path directory) throws IOException {
    site = new SmallSite(directory);
    site.services("graph: [{ name: web, runtime: none }, { name: lone }]", "web", "lone");
  }

  @Test
  void threeTasksComeFirstAndNoCaveatIsHidden() throws IOException {
    site.rules(
        "alert: Billing, labels: { severity: page }, expr: 'up{job=\"billing\"} == 0'",
        "alert: Heap, labels: { severity: page }, expr: 'zebra_stripes > 1'");
    TuneReport report =
        site.map("app-backends-down-web", "app-errors-web", "app-backends-down-lone")
            .require("coverage>=100%")
            .report();

    String brief = print(report, TuneFormat.TEXT, false);

    assertThat(brief)
        .containsSubsequence(
            "The requirements are not met",
            "No request or job reaches lone",
            "Alerts that were not tested may page for them: Heap",
            "If a whole component is down",
            "1. Say what calls lone",
            "2. Add the alert",
            "All instances of web are down: every request fails, and no tested alert pages",
            "3. Add the alert",
            "coverage>=100%: not tested",
            "--verbose shows the evidence, and the rest: 1 alert to change, 1 alert without a result.")
        .doesNotContain("  4. ", "Verdicts", "More to do");
    for (String whole :
        List.of(
            print(report, TuneFormat.TEXT, true),
            print(report, TuneFormat.MARKDOWN, false),
            print(report, TuneFormat.HTML, false))) {
      assertThat(whole)
          .containsSubsequence(
              "Say what calls lone", "More to do", "Change your alert Billing", "Verdicts");
    }
    assertThat(JsonText.tree(report::writeTo).at("/map/actions").findValuesAsText("kind"))
        .containsExactly("connect", "add-rule", "add-rule");
  }

  @Test
  void aProvisionalMapIsMarkedInEveryFormat() throws IOException {
    site.services("graph: [{ name: web }]", "web");
    TuneReport report =
        site.map("app-stalled-web").until(MapStage.PROVISIONAL).require("coverage>=0").report();

    for (TuneFormat format : TuneFormat.values()) {
      assertThat(print(report, format, false))
          .as(format.name())
          .contains("This map is provisional");
    }
  }

  private static String print(TuneReport report, TuneFormat format, boolean isDetailed) {
    return WrappedText.joined(
        Printer.plainText(
            printer -> format.write(new TuneDocument(report, isDetailed, false), printer)));
  }
}
