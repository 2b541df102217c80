package dev.skew.incidents.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.incidents.read.TimelineReader.Options;
import dev.skew.incidents.read.TimelineReader.Result;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.incident.Passage;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.TimelineJson;
import dev.skew.testkit.Checkout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostmortemTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Options NONE = new Options(null, null, NOW);

  private static final String REPORT =
      """
      ---
      title: "Checkout errors"
      severity: high
      ---
      <%= partial "banner" %>
      # Checkout errors
      <!--
      - 2020-01-01 00:00 An example row
      -->
      - **Key events**
        - First detected: 2024-03-05 14:35
        - Nobody declared it
        - Resolved 2024-03-06 09:00
        - Repaired 2024-03-05 15.10
      - **Time to repair**: 0h35
      - **Impact**: A third of the
        orders failed.
      - **Context**:
        - 14:32 A release goes out
        - 14:50 It is rolled back
      - **Resolution**:
        - A rollback.

      ## Root cause
      All times are in Europe/Paris. It was
      a bad flag.
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "time-last.md | 06-04T09:00 Detected;06-04T09:05 Declared;06-04T09:20 Mitigated | 0",
        "one-odd-cell.md | 06-04T09:00 etcd-1 crashes;06-04T09:20 etcd-1 is restarted | 1",
        "year-in-header.md | 06-04T09:00 First report;06-06T13:00 Fix published | 0",
        "24h-with-pm.md | 06-04T15:10 etcd-1 crashes;06-04T15:40 etcd-1 is restarted | 0"
      })
  void readsOrdinaryFiles(String name, String rows, int warnings) throws Exception {
    Result result = read(name, Files.readString(Checkout.testResource("timelines", name)));

    assertThat(rows(result)).isEqualTo(rows);
    assertThat(result.warnings()).hasSize(warnings);
  }

  @Test
  void listsOfSeveralSectionsMergeAndTheRestIsProse() throws BadFileException {
    Result result =
        read("a.html.md.erb", REPORT.replace("# Checkout errors", "# Checkout errors, 2024-03-05"));

    assertThat(rows(result))
        .isEqualTo(
            "03-05T13:32 A release goes out;03-05T13:35 First detected;03-05T13:50 It is rolled back;03-05T14:10 Repaired;03-06T08:00 Resolved");
    assertThat(result.warnings()).isEmpty();
    assertThat(result.incidents().get(0).zone()).isEqualTo(ZoneId.of("Europe/Paris"));
  }

  @Test
  void proseHasSectionsAndSurvivesMerging() throws BadFileException {
    List<TimelineFile> files =
        List.of(
            new TimelineFile("b", "offset_s,message\n1,x"),
            new TimelineFile("2024-03-05.md", REPORT));

    assertThat(TimelineReader.read(files, NONE).incidents().get(0).prose())
        .extracting(Passage::line, Passage::section, Passage::text)
        .containsExactly(
            tuple(2, "", "Checkout errors"),
            tuple(3, "severity", "high"),
            tuple(12, "Key events", "Nobody declared it"),
            tuple(15, "Time to repair", "0h35"),
            tuple(16, "Impact", "A third of the orders failed."),
            tuple(22, "Resolution", "A rollback."),
            tuple(25, "Root cause", "All times are in Europe/Paris. It was a bad flag."));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "- 18:00 a;- 09:00 b | 03-05T18:00 a;03-06T09:00 b | is read as 2024-03-06",
        "- 18:00 a;- 09:00 b;- 18:05 c | 03-05T09:00 b;03-05T18:00 a;03-05T18:05 c | out of order",
        "- 2:32 PM a;- 2:35 b | 03-05T14:32 a;03-05T14:35 b | has no AM or PM",
        "- 12:50 a;- 1:05 b | 03-05T12:50 a;03-05T13:05 b | has no AM or PM",
        "- 14:32 a;- 25:61 b | 03-05T14:32 a | got 25:61",
        "- 14:32 a;- 14:35 | 03-05T14:32 a | no text",
        "- 14:32 a;- 2023-03-05 14:40 b;- 2024-03-05 14:50 c | 03-05T14:32 a;03-05T14:40 b;03-05T14:50 c | check the date",
        "- 14:30 a;- 14:32 b;- 2024-05-05 14:40 c | 03-05T14:30 a;03-05T14:32 b;03-05T14:40 c | check the date",
        "- 14:30 a;- 14:32 b;- 2024-03-12 14:40 c | 03-05T14:30 a;03-05T14:32 b;03-12T14:40 c |",
        "- 14:30 a;- 14:32 b;- 2024-03-01 14:40 c | 03-05T14:30 a;03-05T14:32 b;03-05T14:40 c | is read as 2024-03-05",
        "- 14:30 a;- 2023-03-07 09:00 b;- 2024-03-08 10:00 c | 03-05T14:30 a;03-07T09:00 b;03-08T10:00 c | is read as 2024-03-07",
        "- 14:30 a;- 2024-02-05 14:40 b;- 2024-03-05 14:50 c | 03-05T14:30 a;03-05T14:40 b;03-05T14:50 c | is read as 2024-03-05",
        "- 14:30 a;- 2024-05-05 14:40 b | 03-05T14:30 a;05-05T14:40 b |",
        "- 2023-03-05 14:30 a;- 2023-03-05 14:40 b | 2023-03-05T14:30 a;2023-03-05T14:40 b | is not in 2024",
        "- 2023-12-30 14:30 a;- 2023-12-30 14:40 b | 2023-12-30T14:30 a;2023-12-30T14:40 b |",
        "9.05 a;c. 9.30 b;1.25 GB free;0945 c | 03-05T09:05 a;03-05T09:30 b 1.25 GB free;03-05T09:45 c |",
        "14:32 a;1.25 is out | 03-05T14:32 a 1.25 is out |",
        "### 9:05a ###;a;### 2:30p ###;b | 03-05T09:05 a;03-05T14:30 b |",
        "- <b>14:32</b> ::: a;- 03-06 14:40 -> b | 03-05T14:32 a;03-06T14:40 b |",
        "- a (14:32);- March 6 (CET 15:40) b | 03-05T14:32 a (14:32);03-06T14:40 March 6 (CET 15:40) b |",
        "- 14:32 a;  - b (14:00);  - c (14:10);  - d (14:20) | 03-05T14:32 a; b (14:00); c (14:10); d (14:20) |",
        "- 14.32 - a;- 1435: b;- Rolled back at 14:40 | 03-05T14:32 a;03-05T14:35 b;03-05T14:40 Rolled back |",
        "### March 4;A note.;- 14:32 a | 03-04T14:32 a |",
        "- 14:32 a;## Key events;- Start: 14:30;- End: 14:40;## Action items;- Review: 2024-03-07 10:00;- 10:00 x | 03-05T14:30 Start;03-05T14:32 a;03-05T14:40 End |",
        "- 14:32 a;## Summary;At 14:30 it began, and the errors went on without a pause until;14:50 UTC. | 03-05T14:32 a |"
      })
  void aSlipIsAWarning(String lines, String rows, String warning) throws BadFileException {
    Result result =
        read("a", "# Outage 2024-03-05 (UTC)\n## Timeline\n" + lines.replace(';', '\n'));

    assertThat(rows(result)).isEqualTo(rows);
    assertThat(result.warnings())
        .hasSize(warning == null ? 0 : 1)
        .allMatch(each -> each.message().contains(warning));
  }

  @Test
  void aTimeCellCanHaveARemark() throws BadFileException {
    assertThat(rows(read("2024-03-05.csv", "Time (UTC),Event\n14:32 (approx),a\n14.35,b\nT+5m,c")))
        .isEqualTo("03-05T14:32 a (approx);03-05T14:35 b;03-05T14:37 c");
  }

  @Test
  void anUnreadableRowWithACommandIsAnError() {
    assertThatThrownBy(
            () ->
                read(
                    "2024-03-05.csv",
                    "Time,Event,fault\n14:32,a,\n14:33,b,\nlater,c,chaos network heal"))
        .hasMessageContaining("got later");
  }

  @Test
  void rowsWithOnlyADateAreMarkedAlsoInJson() throws BadFileException {
    Timeline timeline =
        read(
                "a",
                "## Timeline (UTC)\n### 2024-03-04\nA warning arrives.\n### 2024-03-05 14:32\nIt fails.")
            .incidents()
            .get(0);

    assertThat(timeline.rows()).extracting(Row::isDateOnly).containsExactly(true, false);
    assertThat(read("b", TimelineJson.of(timeline.rows())).incidents().get(0).rows())
        .extracting(Row::isDateOnly)
        .containsExactly(true, false);
  }

  @ParameterizedTest
  @CsvSource({
    "PST, 06, , 06-04T17:00, 1",
    "PST, 01, , 01-04T17:00, 0",
    "PT, 06, , 06-04T16:00, 0",
    "PST, 06, America/Los_Angeles, 06-04T16:00, 0",
    "PST, 06, America/New_York, 06-04T17:00, 1",
    "CET, 06, Europe/Berlin, 06-04T07:00, 0"
  })
  void standardTimeInSummerIsLiteralUnlessItsRegionIsGiven(
      String name, String month, String zone, String first, int warnings) throws Exception {
    String text =
        "# Outage\n## Timeline\nAll times in %s\n\n- 2024-%s-04 09:00 a\n- 09:30 b\n"
            .formatted(name, month);
    Options options = new Options(zone == null ? null : ZoneId.of(zone), null, NOW);

    Result result =
        TimelineReader.read(
            List.of(TimelineFile.decode("a.md", text.getBytes(StandardCharsets.UTF_8))), options);

    assertThat(rows(result)).startsWith(first);
    assertThat(result.warnings())
        .hasSize(warnings)
        .allSatisfy(
            warning ->
                assertThat(warning.toString())
                    .contains(
                        "a.md:3:",
                        "UTC-08:00",
                        "UTC-07:00",
                        "write PT or pass --zone America/Los_Angeles"));
  }

  @ParameterizedTest
  @CsvSource({"'', 03-05T14:32 a, UTC", "It began at 9:00 PST., 03-05T22:32 a, PST"})
  void aZoneIsAssumedOnlyForAFileOnItsOwn(String summary, String row, String zone)
      throws BadFileException {
    TimelineFile file = new TimelineFile("a", summary + "\n## Timeline\n- 2024-03-05 14:32 a");
    Result alone = TimelineReader.read(List.of(file), NONE);

    assertThat(rows(alone)).isEqualTo(row);
    assertThat(alone.warnings()).singleElement().asString().contains(zone, "--zone");
    assertThatThrownBy(() -> TimelineReader.read(List.of(file, file), NONE))
        .hasMessageContaining("--zone");
    assertThatThrownBy(() -> TimelineReader.read(List.of(file), new Options(null, null, NOW, true)))
        .hasMessageContaining("--zone");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "docs/2024-03-05-outage.md # - 14:32 UTC a",
        "2024-03-05-outage/README.md # - 14:32 UTC a",
        "outage-2024.md # - March 5 14:32 UTC a",
        "a # ---;date: 2024-03-05;timezone: UTC;---;- 14:32 a",
        "a # Date: 5-7 March 2024;Timeline;- 14:32 UTC a"
      })
  void theNameOrHeaderGivesTheDate(String name, String lines) throws BadFileException {
    Result result = read(name, lines.replace(';', '\n'));

    assertThat(rows(result)).isEqualTo("03-05T14:32 a");
    assertThat(result.warnings()).isEmpty();
  }

  @Test
  void aTableOfPropertiesGivesItsTimes() throws BadFileException {
    assertThat(
            rows(
                read(
                    "a",
                    "| Field | Value |\n|--|--|\n| Start | 2024-03-05 14:32 UTC |\n| End | 2024-03-05 14:40 UTC |\n| Owner | Payments |\n| Severity | High |")))
        .isEqualTo("03-05T14:32 Start;03-05T14:40 End");
  }

  @Test
  void withoutATimelineSentencesAreRows() throws BadFileException {
    Result result =
        read("2024-03-05.md", "# Outage\nIt was brief. The site was down from 14:32 UTC on.");

    assertThat(rows(result)).isEqualTo("03-05T14:32 The site was down from 14:32 UTC on.");
    assertThat(result.warnings()).singleElement().asString().contains("no timeline");
  }

  @Test
  void aSentenceIsARowAtItsFirstTimeOfDay() throws BadFileException {
    Result result =
        read(
            "2024-03-05.md",
            "# Outage\nIt ran at 5 sites. It failed for about 20 users between 14:32 UTC and 14:40 UTC. We left at ~15:00 UTC.");

    assertThat(rows(result))
        .isEqualTo(
            "03-05T14:32 It failed for about 20 users between 14:32 UTC and 14:40 UTC.;03-05T15:00 We left at ~15:00 UTC.");
    assertThat(result.warnings()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "---;title: Outage of March 5, 2024;date: 2024-03-09;---;<h2>Timeline</h2>;<p>14:32 UTC a</p>",
        "Written 2024-03-09;;On March 5, 2024 it failed.;== Timeline ==;* 14:32 UTC a",
        "2024-03-05;;Timeline;~~~~~~~~;- 14:32 UTC a",
        "# 2024-03-05;- [Timeline](#timeline);- [Cause](#cause);## Timeline;- 14:32 UTC a",
        "# 2024-03-05;We ask what, when, and why.;It was brief.;## Timeline;- 14:32 UTC a"
      })
  void markupAndTheDateOfPublicationDoNotMislead(String lines) throws BadFileException {
    Result result = read("2024-03-09.txt", lines.replace(';', '\n'));

    assertThat(rows(result)).isEqualTo("03-05T14:32 a");
    assertThat(result.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"05/03, 06/03, day", "03/05, 03/06, month"})
  void ambiguousDatesAreInOneMonth(String first, String second, String order)
      throws BadFileException {
    Result result =
        read("a", "- %s/2024 14:32 UTC a\n- %s/2024 09:00 UTC b".formatted(first, second));

    assertThat(rows(result)).isEqualTo("03-05T14:32 a;03-06T09:00 b");
    assertThat(result.warnings()).singleElement().asString().contains(order + " first", "--date");
  }

  private static Result read(String name, String text) throws BadFileException {
    return TimelineReader.read(List.of(new TimelineFile(name, text)), NONE);
  }

  /** The rows, without the year 2024 and the seconds. */
  private static String rows(Result result) {
    return result.incidents().get(0).rows().stream()
        .map(
            row ->
                String.valueOf(row.datetime()).replaceAll("^2024-|:00Z$", "") + " " + row.message())
        .collect(Collectors.joining(";"));
  }
}
