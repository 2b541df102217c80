package dev.skew.incidents.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Row.Measurement;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.TimelineJson;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineTest {

  private static final Instant NOW = Instant.parse("2022-01-01T00:00:00Z");

  /** Has an unknown field, and a row from before the incident started. */
  private static final String INCIDENTS =
      """
      {"incident": "github-2018-10-21", "datetime": "2018-10-21T22:52:00+00:00", "offset_s": 0, "timestamp_desc": "fault", "actor": "network", "message": "link between East hub and primary East DC lost (43 s)", "grade": "P", "time_quality": "minute"}
      {"incident": "github-2018-10-21", "datetime": "2018-10-21T22:52:43+00:00", "offset_s": 43, "timestamp_desc": "fault_end", "actor": "network", "message": "link back", "grade": "P", "time_quality": "nominal"}
      {"incident": "roblox-2021-10-28", "datetime": "2021-10-27T21:00:00+00:00", "offset_s": -85020, "timestamp_desc": "change", "actor": "operator", "message": "streaming enabled", "grade": "P", "time_quality": "minute"}
      {"incident": "roblox-2021-10-28", "datetime": "2021-10-28T20:37:00+00:00", "offset_s": 0, "timestamp_desc": "detect", "actor": "responder", "message": "Vault slow", "grade": "P", "time_quality": "minute"}
      """;

  @Test
  void readsEachIncidentOfAFile() throws BadFileException {
    TimelineReader.Result result = read(INCIDENTS);

    assertThat(result.warnings())
        .extracting(Problem::message)
        .containsExactly("time_quality is not a timeline field and is ignored");
    assertThat(result.incidents())
        .extracting(Timeline::incident)
        .containsExactly("github-2018-10-21", "roblox-2021-10-28");
    assertThat(result.incidents().get(1).rows())
        .extracting(Row::offsetNanos)
        .containsExactly(-85_020_000_000_000L, 0L);
  }

  @Test
  void writtenTimelineRoundTrips() throws BadFileException {
    List<Row> rows =
        read("""
            {"datetime": "2018-10-21T22:52:00Z", "fault": "chaos network heal", "actor": "me"}
            {"offset_s": 1.5, "metric": "up", "labels": {"job": "etcd"}, "value": 0.25}
            """)
            .incidents()
            .get(0)
            .rows();

    assertThat(read(TimelineJson.of(rows)).incidents().get(0).rows()).isEqualTo(rows);
    assertThat(rows.get(1).measured()).isEqualTo(new Measurement("up{job=\"etcd\"}", 0.25));
  }

  @Test
  void readsTables() throws BadFileException {
    List<Row> rows =
        read("""
            offset_s,message,fault,args,metric,labels,value\r
            0,"cut, as planned",chaos network partition,--nodes etcd-1,,,\r
            5,"said ""hello""\",,,up,"job=""etcd""\",1\r
            """)
            .incidents()
            .get(0)
            .rows();

    assertThat(rows).extracting(Row::message).containsExactly("cut, as planned", "said \"hello\"");
    assertThat(rows.get(0).fault()).isEqualTo("chaos network partition --nodes etcd-1");
    assertThat(rows.get(1).measured()).isEqualTo(new Measurement("up{job=\"etcd\"}", 1));
  }

  @Test
  void readsAPagerDutyResponse() throws BadFileException {
    TimelineReader.Result result =
        read(
            """
            {
              "log_entries": [
                {"type": "resolve_log_entry", "summary": "Resolved by Ada",
                 "created_at": "2015-11-07T00:20:00Z", "agent": {"summary": "Ada"},
                 "incident": {"summary": "[#1234] The server is on fire."}},
                {"type": "acknowledge_log_entry", "summary": "Acknowledged by Ada",
                 "created_at": "2015-11-07T00:15:00Z", "agent": {"summary": "Ada"},
                 "incident": {"summary": "[#1234] The server is on fire."}},
                {"type": "trigger_log_entry", "summary": "Triggered through the API",
                 "created_at": "2015-11-07T00:14:20Z", "agent": {"summary": "Web"},
                 "incident": {"summary": "[#1234] The server is on fire."}}
              ],
              "more": false
            }
            """);

    assertThat(result.warnings()).as("PagerDuty lists the newest first").isEmpty();
    assertThat(result.incidents()).hasSize(1);
    assertThat(result.incidents().get(0).rows())
        .extracting(Row::kind)
        .containsExactly("trigger", "acknowledge", "resolve");
    assertThat(result.incidents().get(0).rows().get(2).actor()).isEqualTo("Ada");
  }

  @Test
  void sortsAnOutOfOrderRowWithAWarning() throws BadFileException {
    TimelineReader.Result result =
        read(
            """
            {"offset_s": 0, "message": "one"}
            {"offset_s": 60, "message": "three"}
            {"offset_s": 30, "message": "two"}
            """);

    assertThat(result.incidents().get(0).rows())
        .extracting(Row::message)
        .containsExactly("one", "two", "three");
    assertThat(result.warnings()).extracting(Problem::line).containsExactly(3);
  }

  @Test
  void aCarriageReturnWithoutALineFeedDoesNotEndACsvRow() throws BadFileException {
    TimelineReader.Result result = read("offset_s,message\r\n1,a\rb\r\r\n2,c");

    assertThat(result.incidents().get(0).rows())
        .extracting(Row::message)
        .containsExactly("a\rb", "c");
  }

  @Test
  void anUnterminatedCsvQuoteIsReportedWhereItOpens() {
    assertThatThrownBy(() -> read("offset_s,message\n1,\"a\n2,b"))
        .hasMessageContaining("incident:2:3: unterminated quote; add the closing quote");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'datetime': '2018-10-21 22:52:00', 'message': 'x'} | 2 | has no time zone; use 2018-10-21T22:52:00Z",
        "{'datetime': '2022-01-01T00:00:01Z', 'message': 'x'} | 2 | is in the future",
        "{'datetime': 'yesterday', 'message': 'x'} | 2 | must be a timestamp such as 2018-10-21T22:52:00Z",
        "{'offset_s': 1, 'fault': 'chaos network partitoin'} | 17 | did you mean partition?",
        "{'offset_s': 1, 'message': 'x', 'falt': 'chaos'} | 33 | did you mean fault?",
        "{'offset_s': 1, 'metric': 'up'} | 17 | requires a value",
        "{'offset_s': 1, 'metric': 'sum(up', 'value': 1} | 17 | is not valid PromQL",
        "{'offset_s': 'soon', 'message': 'x'} | 2 | must be a number, got soon",
        "{'message': 'x'} | 1 | datetime: is missing",
        "{'offset_s': 1} | 1 | message: is missing",
        "{'offset_s': 1, 'message': 'x' | 31 | invalid JSON",
        "{'datetime': '2018-10-21T22:53:00Z', 'offset_s': 7, 'message': 'x'} | 1 | datetime implies 60",
      })
  void invalidRowIsReportedWithPositionAndExpectedFormat(String row, int column, String message) {
    String first = "{'datetime': '2018-10-21T22:52:00Z', 'offset_s': 0, 'message': 'began'}\n";

    assertThat(problems(first + row))
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.line()).isEqualTo(2);
              assertThat(problem.column()).isEqualTo(column);
              assertThat(problem.toString()).contains(message);
            });
  }

  @Test
  void listsAllProblemsAtOnce() {
    assertThat(problems("{'offset_s': 1}\nnonsense\n{'message': 'x'}\n"))
        .extracting(Problem::line)
        .containsExactly(1, 2, 3);
    assertThat(problems("offset_s,message\n1,a,b\n,c\n"))
        .extracting(Problem::line)
        .containsExactly(2, 3);
    assertThat(problems("\n"))
        .extracting(Problem::message)
        .singleElement()
        .asString()
        .contains("is empty");
    assertThat(problems("# Notes\n\nIt was a dark night.\n"))
        .singleElement()
        .satisfies(problem -> assertThat(problem.message()).contains("has no timeline rows"));
  }

  private static TimelineReader.Result read(String text) throws BadFileException {
    return TimelineReader.read(
        List.of(new TimelineFile("incident", text)), new TimelineReader.Options(null, null, NOW));
  }

  private static List<Problem> problems(String text) {
    return catchThrowableOfType(BadFileException.class, () -> read(text.replace('\'', '"')))
        .problems();
  }
}
