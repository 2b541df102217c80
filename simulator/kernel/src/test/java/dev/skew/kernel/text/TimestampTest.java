package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2024-03-05T14:32:00Z",
        "2024-03-05t14:32:00z",
        "2024-03-05T14:32Z",
        "2024-03-05T14:32:00+00:00",
        "2024-03-05T09:32-05:00",
        "2024-03-05T03:32:00-11:00",
        "2024-03-05 14:32 UTC",
        "2024-03-05 14:32:00.000 +0000 UTC",
        "2024-03-05 15:32:00+01",
        "2024-03-05 09:32-05:00",
        "2024-03-05 20:02 UTC+5:30",
        "2024/03/05 14:32 GMT",
        "2024-03-05T15:32:00+01:00[Europe/Paris]",
        "2024-03-05 09:32 America/New_York",
        "2024-03-05 at 6:32 am PT",
        "20240305T143200Z",
        "05.03.2024 15:32 CET",
        "5. 3. 2024, 15:32 (CET)",
        "March 5, 2024 2:32 PM UTC",
        "Mar 5th 2024, 2:32\u202fp.m. UTC",
        "Tuesday, 5 March 2024 14:32 UTC",
        "Tue, 05 Mar 2024 14:32:00 GMT",
        "Tue Mar  5 14:32:00 UTC 2024",
        "05/Mar/2024:14:32:00 +0000",
        "5-Mar-24 14:32 UTC",
        "2024 March 05 14:32 UTC",
        "14:32 UTC on March 5, 2024",
        "~14:32 2024-03-05 UTC",
        "2024-03-05 1432Z",
        "2024-03-05 14:32pm UTC",
        "2024-03-05 ca. 14.32 GMT",
        "2024-03-05 15.32 CET",
        "March 5-7, 2024 6:32 Pacific Standard Time",
        "2024-03-05 14h32 UTC",
        "2024-03-05 14:32-14:40 UTC",
        "2024-03-05 2:32\u20132:40 PM UTC",
        "1709649120",
        "1709649120.000000",
        "1709649120000",
        "1709649120000000000"
      })
  void commonFormatsParseToTheSameTime(String text) {
    assertThat(Timestamp.parse(text).orElseThrow().toInstant()).isEqualTo("2024-03-05T14:32:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "2024-03-05 12:05 AM UTC, 2024-03-05T00:05:00Z",
    "2024-03-05 12:05 PM UTC, 2024-03-05T12:05:00Z",
    "2024-03-05 11:50-12:10 PM UTC, 2024-03-05T11:50:00Z",
    "2024-03-05 03:00-05:00 UTC, 2024-03-05T03:00:00Z",
    "25/03/2024 14:32 UTC, 2024-03-25T14:32:00Z",
    "3/25/24 2pm UTC, 2024-03-25T14:00:00Z",
    "2024-07-05 7:32 PT, 2024-07-05T14:32:00Z"
  })
  void handlesMeridiemDateOrderAndDaylightSavingTime(String text, String instant) {
    assertThat(Timestamp.parse(text).orElseThrow().toInstant()).isEqualTo(instant);
  }

  @ParameterizedTest
  @CsvSource({
    "3/5/2024 14:32 UTC, does not tell the month from the day",
    "2024-03-05 14:32, has no time zone",
    "45356.605556, has no time zone",
    "2024-03-05 14:32 IST, ambiguous time zone",
    "Mar 5 14:32 UTC, has no year",
    "2024-02-30 14:32 UTC, is not a day",
    "2024-03-10 02:30 ET, does not exist",
    "2024-11-03 01:30 ET, occurs twice"
  })
  void rejectsIncompleteOrAmbiguousTimestamps(String text, String reason) {
    assertThatThrownBy(Timestamp.parse(text).orElseThrow()::toInstant).hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "14:32 2 may fail, 14:32",
    "14:32 ETCD is down, 14:32",
    "14:32 Amy pages, 14:32",
    "14:32 UTC - down, 14:32 UTC",
    "14:32 -10% traffic, 14:32"
  })
  void aPrefixDoesNotConsumeTheMessage(String text, String prefix) {
    assertThat(text.substring(0, Timestamp.prefix(text).orElseThrow().end())).isEqualTo(prefix);
  }
}
