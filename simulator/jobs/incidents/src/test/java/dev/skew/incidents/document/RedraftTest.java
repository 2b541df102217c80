package dev.skew.incidents.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.incidents.Fitting;
import dev.skew.incidents.Subject;
import dev.skew.incidents.TestIncidents;
import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.document.IncidentDocument.Event;
import dev.skew.incidents.report.DraftReport;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A stored incident whose files give other rows and another draft than when it was imported. */
class RedraftTest {

  private static final String TIMELINE =
      """
      # Config store outage, 2024-03-05
      - 14:30 UTC A row that was not read
      - 14:31 UTC Another one
      - 14:32 UTC Something odd happens
      - 14:33 UTC So does something else

      - 14:35 UTC Someone takes care of it
      """;

  private static final String SCENARIO =
      """
      name: stored
      start: 2024-03-05T14:30:00Z
      duration: 10m
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline: [{ id: row-1, at: 2m, for: 3m, fault: chaos node pause --nodes etcd-1 }]
      """;

  private static final IncidentDocument STORED =
      Documents.read(
          """
          {"id": "id", "name": "stored", "revision": 3, "start": "2024-03-05T14:30:00Z",
           "duration": 600, "nodes": [], "changes": [], "findings": [], "warnings": [],
           "scenario": %s, "drill": "name: drill", "events": [%s, %s, %s, %s]}"""
              .formatted(
                  JsonText.of(SCENARIO),
                  event(0, "Something odd happens", "chaos node pause --nodes etcd-1", "suggested"),
                  event(
                      1, "So does something else", "chaos node crash --nodes etcd-0", "suggested"),
                  event(2, "No longer a row", "chaos node crash --nodes etcd-2", "confirmed"),
                  event(3, "Someone takes care of it", "end row-1", "confirmed")),
          IncidentDocument.class);

  private static final Edits EDITS =
      Documents.read(
          "{\"commands\": {\"2\": \"chaos node crash --nodes etcd-2\", \"3\": \"end row-1\"}}",
          Edits.class);

  private final IncidentBuilder builder = new IncidentBuilder(RedraftTest::parse);
  private final IncidentContent content = TestIncidents.read(TIMELINE);

  @Test
  void analysesUseTheStoredScenarioAndItsTimes() {
    Incident incident = builder.stored(STORED, content, EDITS);

    assertThat(incident.scenario().name()).isEqualTo("stored");
    assertThat(incident.scenario().model()).isEqualTo(Model.V2);
    assertThat(incident.virtualNanos(content.timeline().rows().get(2)))
        .isEqualTo(TimelineChange.requireFault(incident.scenario()));
    assertThat(STORED.assumptions()).hasSize(2).first().asString().contains("Row 1", "pause");
  }

  @Test
  void anEditKeepsDecisionsWithTheirRowsAndSaysWhatIsGone() {
    IncidentDocument document = edit(EDITS).incident().get().document();

    assertThat(document.events())
        .extracting(Event::command)
        .containsExactly("", "", "chaos node pause --nodes etcd-1", "", "end row-3");
    assertThat(document.notices())
        .hasSize(3)
        .anyMatch(each -> each.contains("drafted again") && each.contains("model 2"))
        .anyMatch(each -> each.startsWith("Row 4 no longer") && each.contains("etcd-0"))
        .anyMatch(each -> each.contains("a.md:6") && each.contains("etcd-2"));
    assertThat(parse(document.drill()).model()).isEqualTo(Model.V2);
  }

  @Test
  void theFirstEditRefersToTheStoredRows() {
    IncidentDocument document =
        edit(EDITS.withCommand(1, "chaos network partition --nodes etcd-0"))
            .incident()
            .get()
            .document();

    assertThat(document.event(3).orElseThrow().command()).contains("partition");
  }

  @Test
  void laterEditsChangeNothingElse() {
    DraftReport first = edit(EDITS);
    Redraft again =
        new Redraft(first.incident().get().document(), content.timeline().rows(), List.of());

    assertThat(again.apply(first.edits())).isEqualTo(first.edits());
    assertThat(again.notices(first.incident().get().document().events(), Model.V2)).isEmpty();
  }

  @Test
  void anApplicationTakesTheDefaultModel() {
    Map<String, String> answers =
        Map.of("affected", "shop", "severity", "40%", "start", "row-1", "end", "row-4");

    DraftReport drafted = edit(EDITS.withCommand(3, null).withAnswers(answers));

    assertThat(drafted.edits().answers())
        .containsEntry("start", "row-3")
        .containsEntry("end", "row-5");
    assertThat(drafted.edits().model()).isEqualTo(Model.DEFAULT.number());
    assertThat(parse(drafted.incident().get().document().scenario()).model())
        .isEqualTo(Model.DEFAULT);
  }

  @Test
  @SuppressWarnings("NullAway") // JDK 17 hides that these record components are nullable
  void anApplicationKeepsAFrozenModelThatSupportsIt() {
    Map<String, String> answers =
        Map.of("affected", "shop", "severity", "40%", "start", "row-1", "end", "row-4");

    DraftReport drafted = edit(new Edits(Map.of(), answers, null, null, 3, null));

    assertThat(drafted.edits().model()).isEqualTo(3);
    assertThat(parse(drafted.incident().get().document().scenario()).model()).isEqualTo(Model.V3);
  }

  @Test
  void aScenarioKeepsTheModelThatItNames() {
    assertThat(parse(EDITS.withModel("'model': 3\n" + SCENARIO)).model()).isEqualTo(Model.V3);
  }

  private DraftReport edit(Edits edits) {
    Redraft redraft = new Redraft(STORED, content.timeline().rows(), List.of());
    Subject subject =
        new Subject.ToDraft(
            content,
            redraft.apply(edits),
            Fitting.NONE,
            Optional.empty(),
            new Revision("id", 4, Optional.of(redraft)));
    return TestIncidents.run(subject, Questions.NONE).draft().orElseThrow();
  }

  /** One row a minute from 14:32 and from line 4. */
  private static String event(int row, String message, String command, String status) {
    return JsonText.of(
        new Event(
            row,
            "2024-03-05T14:3%d:00Z".formatted(2 + row),
            60 * row,
            120 + 60 * row,
            "",
            message,
            "a.md:" + (4 + row),
            command,
            status,
            "",
            false));
  }

  private static Scenario parse(String text) {
    try {
      return ScenarioReader.read("incident.yaml", text);
    } catch (ScenarioException e) {
      throw new AssertionError(e);
    }
  }
}
