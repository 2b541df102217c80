package dev.skew.training.debrief;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Medal;
import dev.skew.runs.input.BadInputException;
import dev.skew.training.progress.Briefing;
import dev.skew.training.room.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredDebriefTest {

  /** The names are also a medal and the start of a word, which an erasure must leave alone. */
  private static final String SCORE =
      """
      {"medal": "gold", "faults": [], "hints": [], "claims": [],
       "calm": {"medal": "gold", "value": 1, "evidence": "gold submitted \\"claim nothing\\""},
       "statusUpdates": [{"at": 5, "who": "gold", "text": "Call me at home"},
                         {"at": 6, "who": "al", "text": "Gold is on it, all is well"}]}
      """;

  private static StoredDebrief debrief(List<ShellLine> path) {
    return StoredDebrief.of(Briefing.SURPRISE, 7, SCORE, List.of("Nothing broke."), path);
  }

  @Test
  void anErasureRemovesANameAndItsWordsButNoValueOfTheScore() {
    ShellLine other = new ShellLine(SimTime.SECOND, "al", "alerts");
    StoredDebrief played = debrief(List.of(new ShellLine(0, "gold", "echo secret"), other));

    StoredDebrief erased = played.without(List.of("gold"));

    assertThat(erased.path()).containsExactly(other);
    assertThat(erased.score().medal()).isEqualTo(Medal.GOLD);
    assertThat(erased.json())
        .contains("deleted person submitted", "deleted person is on it")
        .doesNotContain("gold submitted", "\"who\":\"gold\"", "at home");
    assertThat(played.json()).contains("at home");
  }

  @Test
  void anErasureLeavesWordsThatOnlyContainTheName() {
    assertThat(debrief(List.of(new ShellLine(0, "gold", "alerts"))).without(List.of("al")).json())
        .contains("\"alerts\"", "Call me at home");
  }

  @Test
  void aMessageOfAStakeholderBelongsToTheTrainerWhoWroteIt() {
    JsonNode timeline =
        JsonText.parse(
            """
            [{"at": 3, "who": "Maria", "text": "Any news?"}, {"at": 4, "who": "Maria", "text": "Hello"}]
            """);
    Message played =
        new Message("1", 3_500_000_000L, Message.Kind.STAKEHOLDER, "lead", "Maria", "Any news?");

    PersonalEntries.markPeople(timeline, List.of(played));

    assertThat(timeline.at("/0/people")).hasToString("[\"lead\"]");
    assertThat(timeline.get(1).has("people")).isFalse();
  }

  @Test
  void aDebriefWithinTheLimitIsStoredWhole() {
    StoredDebrief usual = debrief(List.of(new ShellLine(0, "al", "x".repeat(5_000))));

    assertThat(usual.bounded().json()).isEqualTo(usual.json());
    assertThat(usual.bounded().isShortened()).isFalse();
  }

  @Test
  void aHugeDebriefKeepsItsScoreAndItsFirstAndLastCommands() {
    List<ShellLine> path =
        IntStream.range(0, 2_000)
            .mapToObj(i -> new ShellLine(i * SimTime.SECOND, "al", i + " " + "é".repeat(200)))
            .toList();

    StoredDebrief bounded = debrief(path).bounded();

    assertThat(bounded.json().getBytes(UTF_8).length).isLessThanOrEqualTo(StoredDebrief.MAX_BYTES);
    assertThat(bounded.isShortened()).isTrue();
    assertThat(bounded.path()).startsWith(path.get(0)).endsWith(path.get(1_999));
    assertThat(JsonText.parse(bounded.json()).get("score")).isEqualTo(JsonText.parse(SCORE));
  }

  @Test
  void aDirectoryReadsOnlyItsOwnIntactFiles(@TempDir Path parent) throws IOException {
    DebriefDirectory directory = new DebriefDirectory(parent.resolve("debriefs"));
    StoredDebrief stored = debrief(List.of());
    directory.put("a1", stored);
    Files.writeString(parent.resolve("outside.json"), stored.json());
    Files.writeString(directory.directory().resolve("torn.json"), stored.json().substring(0, 40));

    assertThat(directory.get("a1").map(StoredDebrief::json)).contains(stored.json());
    assertThat(directory.get("unknown")).isEmpty();
    assertThat(directory.get("../outside")).isEmpty();
    assertThatThrownBy(() -> directory.get("torn"))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("torn.json: the debrief is damaged");
  }
}
