package dev.skew.rehearse.incident.impact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.incidents.TestIncidents;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.incident.Timeline;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImpactAnswersTest {

  private static final String DATED =
      """
      - 09:00 The site goes down
      - 09:25 Ana looks
      - 09:25 The site is back up
      """;
  private static final String UNDATED =
      "offset_s,message\n0,The site goes down\n600,It is back up\n";

  /** Applies answers such as {@code start=09:00;end=20m}. */
  private static Impact apply(Timeline timeline, String answers) {
    return ImpactAnswers.apply(
        ImpactReader.read(timeline),
        Stream.of(answers.split(";"))
            .map(answer -> answer.split("=", 2))
            .collect(Collectors.toMap(parts -> topic(parts[0]), parts -> parts[1])),
        timeline);
  }

  private static Topic topic(String label) {
    return Topic.valueOf(label.toUpperCase(Locale.ROOT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start=8:50                          | start    | 2024-06-04 08:50:00 UTC
          start=10:50 CEST                    | start    | 2024-06-04 08:50:00 UTC
          start=23:50                         | start    | 2024-06-03 23:50:00 UTC
          start=2024-06-04T08:50:00.25Z       | start    | 2024-06-04 08:50:00.25 UTC
          start=Jun 3 8:50 PM                 | start    | 2024-06-03 20:50:00 UTC
          start=T-5m                          | start    | 2024-06-04 08:55:00 UTC
          end=row-2                           | end      | 2024-06-04 09:25:00 UTC
          end=20m                             | end      | 2024-06-04 09:20:00 UTC
          end=23:00                           | end      | 2024-06-04 23:00:00 UTC
          start=23:50;end=00:10               | end      | 2024-06-04 00:10:00 UTC
          start=08:00;end=90 minutes          | end      | 2024-06-04 09:30:00 UTC
          severity=35 %                       | severity | 35%
          severity=0.35                       | severity | 35%
          severity=0.5%                       | severity | 0.5%
          severity=Down                       | severity | 100%
          severity=800ms                      | severity | 800ms
          severity=1.5 seconds                | severity | 1s500ms
          affected=The Café API (v2)          | affected | cafe-api-v2
          ending=Rollback                     | ending   | rollback
          cause=dns                           | cause    | dns
          """)
  void acceptsWhatUsersTypeAndWhatItPrints(String answers, String label, String expected)
      throws BadFileException {
    Timeline timeline = Documents.read(DATED);

    Fact<?> fact = apply(timeline, answers).fact(topic(label)).orElseThrow();

    assertThat(fact.isConfirmed()).isTrue();
    assertThat(ImpactAnswers.text(fact.value(), timeline)).isEqualTo(expected);
    assertThat(apply(timeline, label + "=" + expected).fact(topic(label)).orElseThrow().value())
        .isEqualTo(fact.value());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start=09:10;end=09:05               | end: 2024-06-04 09:05:00 UTC is not after the start
          start=09:00;end=2024-07-10 09:00    | end: 2024-07-10 09:00:00 UTC is more than 30 days after
          end=31d                             | end: a duration must be above zero and at most 30 days
          start=row-4                         | start: there is no row-4; the last is row-3
          start=10:00                         | start: 2024-06-04 10:00:00 UTC is after the last row, at 2024-06-04 09:25:00 UTC; a time without a zone is in UTC
          start=row-0                         | start: there is no row-0
          start=2024-06-04                    | start: has no time of day
          start=09:00 CST                     | start: the zone CST is ambiguous
          start=2014-06-04 09:00              | start: is more than a year from the nearest row
          start=9999-06-04 09:00              | start: expected a time
          start=2024-02-30 09:00              | start: expected a time
          start=soon                          | start: expected a time
          severity=120%                       | severity: a share must be above 0% and at most 100%
          severity=0%                         | severity: a share must be above 0%
          severity=35                         | severity: add a unit, as in 35% or 35ms
          severity=2h                         | severity: a latency must be above zero and at most 10m
          severity=NaN%                       | severity: expected a share
          affected=?!                         | affected: expected a service name
          ending=magic                        | ending: expected rollback
          """)
  void namesTheProblem(String answers, String message) throws BadFileException {
    Timeline timeline = Documents.read(DATED);

    assertThatThrownBy(() -> apply(timeline, answers))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void aGivenTimeDropsTheOneThatWasReadIfTheyConflict() throws BadFileException {
    Timeline timeline = Documents.read(DATED);

    assertThat(apply(timeline, "start=09:25").end()).isEmpty();
    assertThat(apply(timeline, "end=08:00").start()).isEmpty();
  }

  @Test
  void aConfirmedValueKeepsItsRow() throws BadFileException {
    Timeline timeline = Documents.read(DATED);

    assertThat(apply(timeline, "end=09:25").end().map(Fact::row)).contains(2);
    assertThat(apply(timeline, "end=row-2").end().map(Fact::row)).contains(1);
    assertThat(apply(timeline, "end=09:26").end().map(Fact::row)).contains(-1);
  }

  @Test
  void aTimelineWithoutDatesTakesOffsets() throws BadFileException {
    Timeline timeline = Documents.read(UNDATED);

    long start = apply(timeline, "start=T+5m").start().orElseThrow().value();

    assertThat(ImpactAnswers.text(start, timeline)).isEqualTo("T+5m");
    assertThatThrownBy(() -> apply(timeline, "start=09:00")).hasMessageContaining("has no dates");
  }

  @ParameterizedTest
  @CsvSource({
    "CET, start=14:03, 2026-11-17T14:03:00+01:00, after the last row",
    "CET, start=14:03;end=5m, 2026-11-17T14:03:00+01:00, after the last row",
    "CET, end=14:12, 2026-11-17T14:12:00+01:00, after the last row",
    "PST, start=14:03, 2026-11-17T14:03:00-08:00, before the first row"
  })
  void aLocalTimeWithoutItsZoneIsRefused(String zone, String answers, String remedy, String place) {
    Timeline timeline =
        TestIncidents.read(
                """
                Date: 2026-11-17. All times are %s.

                - 14:02 The site goes down
                - 14:12 The site is back up
                """
                    .formatted(zone))
            .timeline();

    assertThatThrownBy(() -> apply(timeline, answers)).hasMessageContainingAll(place, remedy);
    assertThat(apply(timeline, "end=" + remedy).start()).isPresent();
    assertThat(apply(timeline, "start=13:03 UTC").start()).isPresent();
  }
}
