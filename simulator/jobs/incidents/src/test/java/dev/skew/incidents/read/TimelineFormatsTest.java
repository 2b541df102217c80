package dev.skew.incidents.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.incidents.read.TimelineReader.Options;
import dev.skew.incidents.read.TimelineReader.Result;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Row.Measurement;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineFormatsTest {

  private static final Path CASES = Checkout.testResource("timelines");
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Options NONE = new Options(null, null, NOW);
  private static final Instant FAILURE = Instant.parse("2024-03-05T14:32:00Z");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "semicolons.csv",
        "sheet.csv",
        "postmortem-table.md",
        "postmortem-list.md",
        "slack.json",
        "grafana.json"
      })
  void everyFormatGivesTheSameRows(String name) throws Exception {
    assertSwitchFailure(TimelineReader.read(List.of(file(name)), NONE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Outage of March 5, 2024;;\n;;\nDATE;Time [CET];What happened\n05.03.2024;15:32;A switch fails\n;15:35;The first page goes out\n;;",
        "sep=;\nDatum;Uhrzeit (UTC);Ereignis\n05.03.2024;14:32;A switch fails\n05.03.2024;14:35;The first page goes out",
        "Date,2024-03-05\nUTC,Story\n14:32,A switch fails\n14:35,The first page goes out",
        "timestamp_utc\tDescription\r2024-03-05 14:32\tA switch fails\r2024-03-05 14:35\tThe first page goes out",
        "Time,TZ,Event\n45356.397222,America/New_York,A switch fails\n45356.399306,America/New_York,The first page goes out",
        "2024-03-05T14:32:00Z,A switch fails\n2024-03-05T14:35:00Z,The first page goes out",
        "[2024-03-05 14:32:00 UTC] A switch fails\n[2024-03-05 14:35:00 UTC] The first page goes out",
        "# Outage\n**Date:** 2024-03-05\n## Timeline\n_All times are in PST._\n\n* **6:32 AM** \u2013 A `switch` fails\n* **6:35 AM**: The first\n  page goes out\n\n## Action items\n- Buy a switch",
        "Published 2024-04-01\nIncident date: 5 March 2024\n\nTIMELINE (UTC)\n\n14:32  A switch fails\n14:35  The first page goes out\n\nRoot cause\nA switch.",
        "Timeline\n========\nTuesday, March 5, 2024\n\n1. 14:32 UTC: A switch fails\n2. 14:35: The first page goes out",
        "## Timeline\n### 2024 March 05 14:32 UTC\n\nA switch fails\n\n### 2024 March 05 14:35 UTC\n\nThe first page goes out",
        "## Timeline of 2024-03-05\nTime (UTC) | Event\n--- | ---\n14:32 | A **switch** fails\n14:35 | The first<br>page goes out",
        "Outage review\nTuesday, March 5, 2024 (Pacific Time)\n\nTIMELINE\n6:32 AM - A switch fails\n6:35 AM - The first page goes out",
        "Zeit\tEreignis\n05.03.2024 15:32 MEZ\tA switch fails\n05.03.2024 15:35 MEZ\tThe first page goes out",
        "h2. Timeline 2024-03-05\n||Time (UTC)||Event||\n|14:32|A switch fails|\n|14:35|The first page goes out|",
        "# Timeline 2024-03-05 (UTC)\n```\n14:32 A switch fails\n14:35 The first page goes out\n```",
        "# Timeline, 2024-03-05\n- 14:35 UTC The first page goes out\n- 14:32 UTC A switch fails",
        "{\"events\": [{\"Time\": \"2024-03-05 14:32 UTC\", \"Event\": \"A switch fails\"},\n{\"Time\": 1709649300, \"Event\": \"The first page goes out\"}]}"
      })
  void ordinaryVariationsGiveTheSameRows(String text) throws BadFileException {
    assertSwitchFailure(read(text));
  }

  @Test
  void eachTimedSentenceOfAParagraphIsARow() throws BadFileException {
    Result result =
        read(
            """
            # Timeline 2024-03-05 (UTC)
            At 14:32, a switch fails. It is old. At about 14:35, a page goes out.

            14:40 :fire: It is replaced. At 14:39 it was still down.
            """);

    assertThat(rows(result))
        .extracting(row -> row.offsetNanos() / 1_000_000_000, Row::message)
        .containsExactly(
            tuple(0L, "a switch fails. It is old."),
            tuple(180L, "a page goes out."),
            tuple(480L, ":fire: It is replaced. At 14:39 it was still down."));
  }

  @Test
  void aPipeInTheLastCellOfATableIsText() throws BadFileException {
    Result result =
        read("| Time | Event |\n|---|---|\n| 2024-03-05 14:32 UTC | Ran dmesg | tail |");

    assertThat(rows(result)).extracting(Row::message).containsExactly("Ran dmesg | tail");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "windows-1252"})
  void encodingsAreRecognized(String encoding) throws BadFileException {
    byte[] bytes =
        "offset_s;message\r\n1,5;Z\u00fcrich \u2013 down\r\n".getBytes(Charset.forName(encoding));

    Result result = TimelineReader.read(List.of(TimelineFile.decode("a.csv", bytes)), NONE);

    assertThat(rows(result))
        .extracting(Row::offsetNanos, Row::message)
        .containsExactly(tuple(1_500_000_000L, "Z\u00fcrich \u2013 down"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- 23:58 a\n- 00:03 b",
        "- 00:03 b\n- 23:58 a",
        "- Dec 31 23:58 a\n- Jan 1 00:03 b",
        "- 11:58 PM a\n## Jan 1\n- 12:03 AM b"
      })
  void timesPassMidnight(String list) throws BadFileException {
    assertThat(rows(read("# Timeline 2023-12-31 (UTC)\n" + list)))
        .extracting(row -> row.datetime() + " " + row.message())
        .containsExactly("2023-12-31T23:58:00Z a", "2024-01-01T00:03:00Z b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "15:32 CET a | --date",
        "Mar 5 15:32 CET a | --date",
        "05/03/2024 15:32 CET a | could be on 2024-05-03 or 2024-03-05; give the right date with --date",
        "3/5/2024 15:32 CET a | --date",
        "2024-03-05 15:32 IST a | --zone"
      })
  void ambiguityErrorNamesTheFlagThatResolvesIt(String line, String hint) throws BadFileException {
    Options options = new Options(ZoneId.of("Europe/Paris"), LocalDate.of(2024, 3, 5), NOW);

    assertThatThrownBy(() -> read(line + "\n" + line))
        .isInstanceOfSatisfying(
            BadFileException.class,
            e -> assertThat(e.problems()).singleElement().asString().contains("a:1:1", hint));
    assertThat(rows(TimelineReader.read(List.of(new TimelineFile("a", line)), options)))
        .extracting(Row::datetime)
        .containsExactly(FAILURE);
  }

  @Test
  void contentThatCouldBeARowIsReported() throws BadFileException {
    Result result =
        read(
            """
            # Timeline 2024-07-05
            - 06:32 PST A switch fails
            - Later, it recovers

            That was all, by 07:00.

            | Time | Event | Impact |
            | --- | --- | --- |
            | 06:40 | Over | None |
            # Notes
            07:00 Coffee
            """);

    assertThat(rows(result))
        .extracting(Row::message)
        .containsExactly("A switch fails; Later, it recovers", "Over");
    assertThat(result.warnings()).extracting(Problem::line).containsExactly(2, 3, 5, 9, 11);
  }

  @Test
  void aFaultColumnIsReadInAnyCase() throws Exception {
    assertThat(rows(TimelineReader.read(List.of(file("upper-fault.csv")), NONE)))
        .extracting(Row::fault)
        .containsExactly("chaos node crash --nodes etcd-0");
  }

  @Test
  void offsetsCanHaveUnits() throws BadFileException {
    assertThat(rows(read("- T+0 a\n- T+5m: b\n- T+1h 30m c")))
        .extracting(row -> row.offsetNanos() / 60_000_000_000L)
        .containsExactly(0L, 5L, 90L);
    assertThat(rows(read("Elapsed (min),Event\n5,b")))
        .extracting(Row::offsetNanos)
        .containsExactly(300_000_000_000L);
  }

  @Test
  void samplesOfPrometheusBecomeRows() throws Exception {
    assertThat(rows(TimelineReader.read(List.of(file("query-range.json")), NONE)))
        .extracting(Row::datetime, Row::measured)
        .containsExactly(
            tuple(FAILURE, new Measurement("up{instance=\"etcd-0:2379\"}", 1)),
            tuple(FAILURE.plusSeconds(180), new Measurement("up{instance=\"etcd-0:2379\"}", 0)));
  }

  @Test
  void pagerDutyKeepsNotesAndWarnsAboutMissingPages() throws Exception {
    TimelineFile first = file("pagerduty-first-page.json");
    TimelineFile second =
        new TimelineFile(
            "b",
            """
            {"log_entries": [{"type": "resolve_log_entry", "created_at": "2025-03-01T10:09:00Z", "summary": "Resolved"}], "offset": 2, "more": false}""");

    Result both = TimelineReader.read(List.of(second, first), NONE);

    assertThat(TimelineReader.read(List.of(first), NONE).warnings())
        .singleElement()
        .asString()
        .contains("more pages", "offset=2");
    assertThat(both.warnings()).isEmpty();
    assertThat(rows(both))
        .extracting(Row::message)
        .containsExactly(
            "Triggered: replica is 90 s behind",
            "Note added: promoted the second replica",
            "Resolved");
  }

  @Test
  void slackMarkupAndGrafanaRegionsAreRead() throws BadFileException {
    Result slack =
        read(
            """
            {"ok": true, "messages": [{"type": "message", "ts": "1709649120.000200", "user_profile": {"real_name": "On call"},
             "text": "<!here> lag &gt; 5 s, see <https://example.org/d|$1 board>", "attachments": [{"title": "FIRING"}]}]}""");
    Result grafana =
        read(
            "[{\"time\": 1709649120000, \"timeEnd\": 1709649300000, \"text\": \"Deploy\", \"tags\": []}]");

    assertThat(rows(slack))
        .extracting(Row::datetime, Row::actor, Row::message)
        .containsExactly(
            tuple(
                FAILURE.plusNanos(200_000),
                "On call",
                "@here lag > 5 s, see $1 board (https://example.org/d); FIRING"));
    assertThat(rows(grafana)).extracting(Row::message).containsExactly("Deploy", "End of: Deploy");
  }

  @Test
  void filesMergeInTimeOrderWithoutDuplicates() throws Exception {
    Result merged =
        TimelineReader.read(
            List.of(
                file("postmortem-list.md"),
                file("semicolons.csv"),
                new TimelineFile("b", "offset_s,message\n60,Between")),
            NONE);

    assertThat(rows(merged))
        .extracting(Row::file, Row::datetime)
        .containsExactly(
            tuple("postmortem-list.md", FAILURE),
            tuple("b", FAILURE.plusSeconds(60)),
            tuple("postmortem-list.md", FAILURE.plusSeconds(180)));
    assertThat(merged.warnings())
        .singleElement()
        .asString()
        .contains("semicolons.csv:2", "imported once");
  }

  @Test
  void inputPastTheLimitOrInAnArchiveIsRejected() {
    assertThatThrownBy(
            () -> read("offset_s,message\n" + "1,a\n".repeat(TimelineReader.MAX_ROWS + 1)))
        .hasMessageContaining("limit of 500000 rows");
    assertThatThrownBy(() -> TimelineFile.decode("a.xlsx", new byte[] {'P', 'K', 3, 4}))
        .hasMessageContaining("as CSV");
  }

  @Test
  void aScenarioStartsAtATimestampWithAnOffset() throws Exception {
    assertThat(ScenarioReader.read(CASES.resolve("start-offset.yaml")).start()).isEqualTo(FAILURE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# Timeline\n2024-03-05 (times in UTC)\n* `14:32` A switch fails\n* `14:35` The first page goes out",
        "# Timeline, 2024-03-05\nAt approximately 14:32 UTC, A switch fails\nBy 14:35 UTC The first page goes out",
        "# Timeline, 2024-03-05\n- 14:32 UTC A switch fails\n\u001b[32m-\u00a014:35\u00a0UTC\u00a0The first page goes out\u001b[0m",
        "```csv\ndatetime;message\n2024-03-05T14:32:00Z;A switch fails\n2024-03-05T14:35:00Z;The first page goes out\n```",
        "```json\n[{\"time\":1709649120,\"tags\":[],\"text\":\"A switch fails\"},{\"time\":1709649300,\"tags\":[],\"text\":\"The first page goes out\"}]\n```"
      })
  void readsProseAndPastedText(String text) throws BadFileException {
    assertSwitchFailure(read(text));
  }

  private static void assertSwitchFailure(Result result) {
    assertThat(rows(result))
        .extracting(Row::datetime, Row::offsetNanos, Row::message)
        .containsExactly(
            tuple(FAILURE, 0L, "A switch fails"),
            tuple(FAILURE.plusSeconds(180), 180_000_000_000L, "The first page goes out"));
    assertThat(result.warnings()).isEmpty();
  }

  private static TimelineFile file(String name) throws IOException, BadFileException {
    return TimelineFile.decode(name, Files.readAllBytes(CASES.resolve(name)));
  }

  private static Result read(String text) throws BadFileException {
    return TimelineReader.read(List.of(new TimelineFile("a", text)), NONE);
  }

  private static List<Row> rows(Result result) {
    assertThat(result.incidents()).hasSize(1);
    return result.incidents().get(0).rows();
  }
}
