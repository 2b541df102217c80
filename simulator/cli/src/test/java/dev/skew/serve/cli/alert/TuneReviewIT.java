package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.monitoring.api.ScriptedServer;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The review of a rule that pages every night, and once for an outage. */
class TuneReviewIT {
  private static final long START_SECONDS = Instant.parse("2024-06-03T00:00:00Z").getEpochSecond();
  private static final int DAY = 1440;
  private static final int WEEK = 7 * DAY;
  private static final int OUTAGE = 4 * DAY + 840;

  /** In the second week, the delay of one night grows three times as fast. */
  private static final int WORSE_NIGHT = 10;

  private static final String FIRST_WEEK = " --to 2024-06-10";
  private static final String RULES =
      """
      groups:
        - name: mirror
          interval: 1m
          rules:
            - alert: MirrorBehind
              expr: mirror_delay_seconds > 30
              for: 2m
              labels: { severity: critical }
      """;

  private final Path directory;
  private final TuneFixture skew;
  private final Path episodes;

  TuneReviewIT(@TempDir Path directory) throws IOException {
    this.directory = directory;
    skew = new TuneFixture(directory);
    episodes = directory.resolve("skew-episodes.yaml");
    skew.write("mirror.yml", RULES);
    skew.write(
        "history.om",
        IntStream.range(0, 2 * WEEK)
            .mapToObj(
                minute ->
                    "mirror_delay_seconds %d %d\n"
                        .formatted(delayAt(minute), START_SECONDS + 60L * minute))
            .collect(Collectors.joining("", "", "# EOF\n")));
  }

  private static int delayAt(int minute) {
    if (minute >= OUTAGE && minute < OUTAGE + 50) {
      return 20 * (minute - OUTAGE);
    }
    int intoBackup = minute % DAY - 119;
    int growth = minute / DAY == WORSE_NIGHT ? 27 : 9;
    return intoBackup > 0 && intoBackup <= 12 ? growth * intoBackup : 1;
  }

  @Test
  void answersLeadToAnEditAndNextWeekOnlyWhatIsLargerIsAsked() throws IOException {
    Answer first = tune("n\nr\n", FIRST_WEEK + " --review --format json");

    assertThat(first.err())
        .containsSubsequence(
            "Question 1 of 2: MirrorBehind, 7 notifications",
            "between 01:30 and 02:30 UTC",
            "^ firing",
            "Question 2 of 2: MirrorBehind, 1 notification",
            "saved 2 answers");
    JsonNode report = JsonText.parse(first.out());
    assertThat(report.at("/rules/0/verdict").asText()).isEqualTo("noisy");
    assertThat(report.at("/rules/0/advice/expr").asText()).startsWith("mirror_delay_seconds > ");
    assertThat(report.at("/history/questions")).isEmpty();

    Answer second = tune("", " --from 2024-06-10 --review");

    assertThat(second.err())
        .containsSubsequence("using 2 answers from " + episodes, "Question 1 of 1", "2024-06-13");
  }

  @Test
  void aRulesOwnPagesAreAskedAboutWithTheirTitles() throws IOException {
    skew.write(
        "pager.json",
        JsonText.of(Map.of("incidents", IntStream.range(0, 7).mapToObj(this::page).toList())));

    Answer answer =
        tune("q\n", FIRST_WEEK + " --review --incidents " + directory.resolve("pager.json"));

    assertThat(answer.err()).contains("In the pager: [#1] [FIRING:1] MirrorBehind");
    assertThat(answer.err()).doesNotContain("Question 2");
    assertThat(answer.out()).contains("undecided");
    assertThat(episodes).doesNotExist();
  }

  private Map<String, Object> page(int day) {
    Instant created = Instant.ofEpochSecond(START_SECONDS + 60L * (day * DAY + 125));
    return Map.of(
        "id",
        "Q" + day,
        "type",
        "incident",
        "incident_number",
        day + 1,
        "title",
        "[FIRING:1] MirrorBehind",
        "status",
        "resolved",
        "created_at",
        created.toString(),
        "resolved_at",
        created.plusSeconds(480).toString());
  }

  @Test
  void aSkippedQuestionStaysOpen() throws IOException {
    Answer answer = tune("s\nE\n", FIRST_WEEK + " --review --episodes own.yaml --format json");

    assertThat(JsonText.parse(answer.out()).at("/history/undecidedEpisodes").asInt()).isEqualTo(7);
    assertThat(directory.resolve("own.yaml")).content().containsOnlyOnce("mark: early-warning");
  }

  @Test
  void aWrongLineInAPipeEndsTheReviewButATerminalAsksAgain() throws IOException {
    Answer piped = tune("n\nyes\nr\n", FIRST_WEEK + " --review");

    assertThat(piped.exitCode()).isEqualTo(2);
    assertThat(episodes).content().contains("mark: noise").doesNotContain("mark: real");

    tune(Terminal.real().interactive().piped("yes\nr\n"), FIRST_WEEK + " --review");

    assertThat(episodes).content().contains("mark: noise", "mark: real");
  }

  @Test
  void goingBackReplacesTheLastAnswer() throws IOException {
    Answer answer = tune("b\nnoise\nback\nEarly warning\nr\n", FIRST_WEEK + " --review");

    assertThat(answer.err())
        .containsSubsequence(
            "This is the first question", "Question 2 of 2", "Question 1 of 2", "saved 2 answers");
    assertThat(episodes)
        .content()
        .contains("mark: early-warning", "mark: real")
        .doesNotContain("mark: noise");
  }

  @Test
  void anEmptyLineIsNoAnswerWithoutAGuess() throws IOException {
    Answer answer = tune(Terminal.real().interactive().piped("\nq\n"), FIRST_WEEK + " --review");

    assertThat(answer.err()).contains("Type one of these letters").doesNotContain("[Enter");
    assertThat(episodes).doesNotExist();
  }

  @Test
  void anEntryThatNamesNoRuleIsPointedOut() throws IOException {
    skew.write("skew-episodes.yaml", "version: 1\nepisodes:\n- {alert: mirrorbehind, mark: noise}");

    assertThat(tune("", FIRST_WEEK).err())
        .containsSubsequence("entries for mirrorbehind", "ignored", "MirrorBehind?");
  }

  @Test
  void aRuleThatIsNotTestedGetsNoQuestion() throws IOException {
    skew.rules(
        "mirror.yml",
        "alert: Idle, expr: '(histogram_count(rate(calls[5m])) or vector(0)) < 1'",
        "alert: Quiet, expr: mirror_delay_seconds > 5000");

    JsonNode report = JsonText.parse(tune("", FIRST_WEEK + " --format json").out());

    assertThat(report.at("/rules/0/verdict").asText()).isEqualTo("not-tested");
    assertThat(report.at("/history/questions")).isEmpty();
    assertThat(report.at("/history/undecidedEpisodes").asInt()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --review                             | add --prometheus URL or --history FILE
          --episodes own.yaml                  | add --prometheus URL or --history FILE
          --accept-guesses                     | applies to recorded history
          --review --history h.om --dry-run    | remove it or --review
          """)
  void aReviewNeedsALocalHistory(String options, String remedy) throws IOException {
    Answer answer = skew.run("tune mirror.yml " + options);

    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(answer.err()).contains(remedy);
  }

  @Test
  void aReviewIsNotSentToAServer() throws IOException {
    try (ScriptedServer server = new ScriptedServer(ScriptedServer.reply(200, "{}"))) {
      Answer answer = skew.run("tune mirror.yml --review --server http://" + server.address());

      assertThat(answer.err()).contains("--review cannot be combined with --server");
    }
  }

  @Test
  void aNamedFileMustExistUnlessAReviewCreatesIt() throws IOException {
    assertThat(tune("", " --episodes own.yaml").err()).contains("add --review to create it");
  }

  @Test
  void otherCommandsKnowTheFileForWhatItIs() throws IOException {
    String entry = "version: 1\nepisodes:\n  - alert: MirrorBehind\n    mark: %s\n";
    String audit = Terminal.real().type("audit", directory.toString()).out();
    skew.write("skew-episodes.yaml", entry.formatted("noise"));

    assertThat(Terminal.real().type("audit", directory.toString()).out()).isEqualTo(audit);
    assertThat(Terminal.real().type("check", directory.toString()).err())
        .doesNotContain("skew-episodes");

    skew.write("skew-episodes.yaml", entry.formatted("loud"));

    assertThat(Terminal.real().type("check", directory.toString()).err())
        .contains("skew-episodes.yaml:4:11: episodes[0].mark: expected real");
  }

  private Answer tune(String input, String options) throws IOException {
    return tune(Terminal.real().piped(input), options);
  }

  private Answer tune(Terminal terminal, String options) throws IOException {
    return skew.run(
        terminal.in(directory),
        "tune mirror.yml --no-cache --history " + directory.resolve("history.om") + options);
  }
}
