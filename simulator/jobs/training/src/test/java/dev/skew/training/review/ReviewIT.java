package dev.skew.training.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.drill.DrillInputException;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.ScriptedDrills;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.document.HtmlWriter;
import dev.skew.runs.document.MarkdownWriter;
import dev.skew.training.review.Review.Source;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReviewIT {

  private static final String SCENARIO =
      """
      name: cut-off
      duration: 4m
      topology: { nodes: [{ role: etcd, count: 5 }, { role: client, count: 1 }] }
      workloads:
        - { name: config, target: consensus, open: { rate: 20/s }, keys: { count: 5 }, mix: { write: 100 } }
      timeline:
        - { at: 20s, fault: 'chaos network partition --nodes etcd-3,etcd-4 --duration 2m' }
        - { at: 25s, nodes: etcd-0, fault: "systemctl stop ntp && date -s '+5 minutes'" }
      drill: { debrief: 'ntpd waits before it steps; `systemctl restart ntp` does not.' }
      """;

  private static final String SCRIPT =
      """
      50s ada: claim partition etcd-3,etcd-4
      60s ada: hint
      90s ssh etcd-0 sudo systemctl restart ntp
      """;

  private Review review;

  @BeforeAll
  void drill() throws ScenarioException, DrillInputException {
    Scenario scenario = ScenarioReader.read("cut.yaml", SCENARIO);
    DrillScript script = DrillScript.read("script", SCRIPT, scenario);
    PlayedDrill drill = ScriptedDrills.play(RunRequest.of(scenario, 1), script, RunListener.NONE);
    review =
        Review.of(
            new Simulation(),
            drill.request(),
            drill.log(),
            AlertingConfig.of(RulePack.standard()),
            true);
  }

  @Test
  void timelineCombinesAllSources() {
    assertThat(review.timeline())
        .extracting(Review.Event::source)
        .contains(Source.TRUTH, Source.ALERT, Source.PAGE, Source.SAID, Source.DONE);
    assertThat(review.timeline())
        .filteredOn(event -> event.source() == Source.SAID)
        .extracting(Review.Event::text)
        .first()
        .isEqualTo("ada: claim partition etcd-3,etcd-4 (correct)");
    assertThat(review.signals().get(0).alert()).startsWith("MessageLossElevated");
  }

  @Test
  void impactComparesTheDrillWithAndWithoutAnAction() {
    assertThat(review.impacts()).hasSize(1);
    assertThat(review.impacts().get(0).action().line())
        .endsWith("chaos time ntp --state sync --nodes etcd-0");
    assertThat(review.impacts().get(0).medals())
        .extracting(
            each -> each.category(), each -> each.with().medal(), each -> each.without().medal())
        .contains(tuple("mending clock-skew", Medal.GOLD, Medal.FAIL));
  }

  @Test
  void jsonKeepsItsValuesWhereReportsShowLabels() {
    assertThat(ReviewJson.of(review))
        .contains("\"mending clock-skew\"", "\"truth\"", "\"said\"", "\"done\"");
    assertThat(MarkdownWriter.page(ReviewDocument.of(review)))
        .contains("resolution of clock-skew: fail instead of gold", "| system |", "| trainee |");
  }

  @Test
  void everyFormatHasTheOutcomeTheExplanationAndBothPaths() {
    Review compared = review.withReference(List.of(new DrillScript.ShellLine(0, "bot", "ntpq -p")));

    assertThat(
            List.of(
                HtmlWriter.page(ReviewDocument.of(compared)),
                MarkdownWriter.page(ReviewDocument.of(compared)),
                ReviewJson.of(compared)))
        .allSatisfy(
            text ->
                assertThat(text)
                    .containsPattern("(?i)time ?to ?mitigate")
                    .contains("harm", "ntpd waits before it steps", "ntpq -p", "ssh etcd-0 sudo"));
  }

  @Test
  void htmlPageIsSelfContained() {
    String page = HtmlWriter.page(ReviewDocument.of(review));

    assertThat(page).contains("Debrief of cut-off", "detection of partition", "instead of");
    assertThat(page).doesNotContain("src=", "url(").doesNotContainPattern("href=(?!\"#)");
    assertThat(MarkdownWriter.page(ReviewDocument.of(review)))
        .startsWith("# Debrief of cut-off: ")
        .contains("| 1:30 | action |");
  }
}
