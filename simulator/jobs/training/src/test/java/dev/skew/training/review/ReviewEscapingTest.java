package dev.skew.training.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.Opening;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.ScriptedDrills;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.HtmlTemplates;
import dev.skew.runs.document.HtmlWriter;
import dev.skew.runs.document.MarkdownWriter;
import dev.skew.runs.document.Section;
import java.util.List;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReviewEscapingTest {
  private static final List<Extension> TABLES = List.of(TablesExtension.create());

  private Review base;

  @BeforeAll
  void drill() throws Exception {
    Scenario scenario =
        ScenarioReader.read(
            "a.yaml", "{name: a, duration: 5s, topology: {nodes: [{role: etcd, count: 1}]}}");
    PlayedDrill drill =
        ScriptedDrills.play(
            RunRequest.of(scenario, 1), DrillScript.read("script", "", scenario), RunListener.NONE);
    base =
        Review.of(
            new Simulation(), drill.request(), drill.log(), AlertingConfig.of(List.of()), false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<b>a</b> <!-- b",
        "**a** _b_ __c__ d_e_f ~~g~~",
        "[a](b) ![c](d) <https://example.org>",
        "`a` ``b`",
        "a | b \\| c \\",
        "&lt; &#65; \"a\"",
        "a\r# b\n\n- c"
      })
  void markupIsRenderedAsText(String text) {
    Review review =
        new Review(
            base.request(),
            base.report(),
            base.score(),
            List.of(new Review.Event(0, Review.Source.SAID, text)),
            List.of(),
            List.of(new ActionImpact(new TimedCommand(0, text), List.of(), List.of())),
            List.of(new DrillScript.ShellLine(0, "ann", "typed " + text)),
            List.of(new DrillScript.ShellLine(0, "bot", "reference " + text)),
            base.observations(),
            base.next());

    String html =
        HtmlRenderer.builder()
            .extensions(TABLES)
            .build()
            .render(
                Parser.builder()
                    .extensions(TABLES)
                    .build()
                    .parse(MarkdownWriter.page(ReviewDocument.of(review))));

    String literal = HtmlTemplates.escaped(text);
    String oneLine = literal.replaceAll("[\r\n]", " ");
    assertThat(html).contains("<td>" + oneLine + "</td>", "<code>" + oneLine + "</code>");
    assertThat(html.replaceAll("</?code>", ""))
        .contains("<td>typed " + oneLine + "</td>", "<td>reference " + oneLine + "</td>");
    assertThat(HtmlWriter.page(ReviewDocument.of(review)))
        .contains("<code>typed " + literal + "</code>", "<code>reference " + literal + "</code>")
        .contains(">" + literal + "</td>", "<code>" + literal + "</code>");
  }

  @Test
  void anExplanationHasCodeSpansAndNoOtherMarkup() {
    Section explanation = DrillSections.explanation("Cause", List.of("1. run `a *b*`, *not* `c"));

    assertThat(MarkdownWriter.page(Document.of("Debrief", new Opening(), explanation)).lines())
        .endsWith("1\\. run `a *b*`, \\*not\\* \\`c");
  }
}
