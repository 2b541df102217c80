package dev.skew.rehearse.incident.sheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.meter.Units;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Layouts, names, numbers and times of CSV files. In the cases, ~ is a line break. */
class MetricsSheetTest {
  private static final long AT = Instant.parse("2026-03-05T14:00:00Z").toEpochMilli();

  private final TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);

  private static byte[] bytes(String text) {
    return text.replace("~", "\r\n").getBytes(UTF_8);
  }

  private List<String> read(String file, String text) throws BadFileException {
    return MetricsSheet.read(file, bytes(text), ZoneId.of("Europe/Berlin"), null, store);
  }

  private static String describe(Series series) {
    Labels labels = series.labels();
    double value = Curve.of(series, AT, AT).value(0);
    return "%s %s %s%s"
        .formatted(
            labels.get(SheetSeries.SERVICE),
            labels.get(SheetSeries.QUANTITY),
            Units.number(value),
            labels.get(SheetSeries.UNIT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Error rate-data-as-joinbyfield-2026-03-05 15_20_00.csv | \ufeffsep=,~"Time","web","api"~2026-03-05 15:00:00,12.5%,0% | api ERRORS 0%, web ERRORS 0.125%
          p99 latency.csv | Time,web~2026-03-05 15:00:00,340 ms~~Time,api~2026-03-05 15:00:00,1.2 s | api P99 1.2s, web P99 0.34s
          Memory.csv | Time,"{pod=""cart-7d9f8b6c5-x2x4z""}"~1772719200000,1.5 KiB | cart MEMORY 1540B
          a.csv | Time,web,web 5xx~1772719200,1.2K req/s,45 req/s | web FAILURES 45/s, web TRAFFIC 1200/s
          a.csv | Time,web latency,web errors~,ms,%~1772719200,20,5 | web ERRORS 0.05%, web LATENCY 0.02s
          a.csv | Time,web,api,db~1772719200,1.2K rd/s,0.06M req/m,2K reqps | api TRAFFIC 1000/s, db TRAFFIC 2000/s, web TRAFFIC 1200/s
          a.csv | Time,destination_service_name,requests~1772719200,web,5~1772719200,web,5 | web TRAFFIC 5
          a.csv | Time,web cpu,api cpu~1772719215,1,2~Time,api cpu,web cpu~1772719200,3,4 | api CPU 3, web CPU 4
          cpu.csv | Series;Time;Value~web;2026-03-05T14:00:00Z;0.5 | web CPU 0.5
          a.csv | time,service,metric,value,unit~1772719200,web,latency_p95,20,ms | web P95 0.02s
          a.csv | Time (UTC),Service,Requests/min,Availability %~2026-03-05 14:00,Web Shop,120,99 | web-shop ERRORS 0.01%, web-shop TRAFFIC 2/s
          a.csv | Export~Date;Time;web Latency (ms);api cpu~05.03.2026;15:00;1.234,5;~05.03.2026;15:01;1,5; | web LATENCY 1.23s
          a.csv | microservice,Load_Time,Load_Time,Load_Time~metric,latency,requests,availability~statistic,p90,Sum,Average~unix_timestamp,,,~1772719200.0,0.2,600,99.0~1772719500.0,0.2,300,100.0 | load-time ERRORS 0.01%, load-time P90 0.2, load-time TRAFFIC 2/s
          a.csv | Report,,,,~,web,,api,~Time,latency,errors,latency,errors~,ms,%,s,%~1772719200,20,5,1,0 | api ERRORS 0%, api LATENCY 1s, web ERRORS 0.05%, web LATENCY 0.02s
          a.csv | Exported by,alice,~Time,web cpu,api cpu~1772719200,1,2 | api CPU 2, web CPU 1
          a.csv | Time,web non-2xx %,api.shop : 503 (mTLS)~1772719200,2,6 cpm | api FAILURES 0.1/s, web ERRORS 0.02%
          a.csv | time,load-generator_cpu,front-end_lat_90,db_lod~1772719200,1,2,3 | db TRAFFIC 3, front-end P90 2, load-generator CPU 1
          """)
  void assignsColumns(String file, String text, String expected) throws BadFileException {
    assertThat(read(file, text)).isEmpty();
    assertThat(
            store.select(List.of(), AT, AT).stream()
                .map(MetricsSheetTest::describe)
                .sorted()
                .collect(Collectors.joining(", ")))
        .isEqualTo(expected);
    assertThat(MetricsSheet.isSheet(bytes(text))).isTrue();
  }

  @Test
  void listsWhatItCannotAssign() throws BadFileException {
    List<String> notes =
        read(
            "cpu/a.csv",
            "time,web,p99,web cpu limit,web_requests_total,note~1772719200,1,1,1,1,x~1772719215,1,1,1,2,");
    assertThat(notes.toString())
        .contains(
            "'web', 'web cpu limit', because they name no signal",
            "'p99', because they name no service",
            "rate()",
            "'note'");
    assertThat(store.select(List.of(), AT, AT)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time,web cpu~1772719200,1~1772719215,high   | a.csv:3:12: 'high': expected a number
          time,web cpu~1772719200,1~Total,1           | a.csv:3:1: 'Total' is not a time
          time,web cpu~1772719200,1~1772719215,1,5    | more cells than the header
          time,web cpu~1772719200,1~1772719200,2      | a.csv:3:12: '2': line 2 has '1' for the same series and time
          time,web cpu,web cpu~1772719200,1,2         | a.csv:2:14: '2': line 2 has '1'
          time;web cpu~1772719200;1,234               | decimal or groups thousands
          time,web cpu~3/5/2026 14:00,1               | --date
          time,web cpu~2026-10-25 02:30,1             | occurs twice
          web cpu,api cpu~1,2                         | expected a header
          """)
  void locatesErrors(String text, String expected) {
    assertThatThrownBy(() -> read("a.csv", text)).hasMessageContaining(expected);
  }

  @Test
  void longNamesStayDistinct() {
    String name = "orders-".repeat(8);
    assertThat(ServiceNames.of(name + "a")).hasSize(50).isNotEqualTo(ServiceNames.of(name + "b"));
  }

  @Test
  void localTimesNeedAZone() {
    assertThatThrownBy(
            () ->
                MetricsSheet.read(
                    "a.csv", bytes("Time,web cpu~2026-03-05 15:00:00,1"), null, null, store))
        .hasMessageContaining("--zone");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"time,event,count~1772719200,Paged,1", "datetime,metric,value~1772719200,up,1"})
  void aTimelineIsNoSheet(String text) {
    assertThat(MetricsSheet.isSheet(bytes(text))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time,api cpu~23:50,1~00:10,1~time,web cpu~23:50,1~00:10,1             | 5 6
          time,api cpu~01:00,1~22:00,1~time,web cpu~01:00,1~22:00,1             | 5 5
          time,api cpu~10:00,1~20:00,1~03:00,1~time,web cpu~02:00,1             | 6
          time,web cpu~23:50,1~time,web cpu~00:10,1                             | 5 6
          time,service,cpu~23:50,api,1~00:10,api,1~23:50,web,1~00:10,web,1      | 5 6
          time,api cpu,time,web cpu~23:59,1,23:58,1~00:00,1,23:59,1~,,00:00,1   | 5 5 6
          time,web cpu~00:10,1~23:50,1                                          | 4 5
          """)
  void eachSeriesCrossesMidnightByItself(String text, String daysOfWeb) throws BadFileException {
    MetricsSheet.read("a.csv", bytes(text), ZoneOffset.UTC, LocalDate.of(2026, 3, 5), store);
    Curve web =
        Curve.of(
            store.select(List.of(LabelMatcher.equal("service", "web")), 0, Long.MAX_VALUE).get(0),
            0,
            Long.MAX_VALUE);
    assertThat(
            IntStream.range(0, web.size())
                .mapToObj(
                    i ->
                        ""
                            + Instant.ofEpochMilli(web.time(i))
                                .atZone(ZoneOffset.UTC)
                                .getDayOfMonth()))
        .containsExactly(daysOfWeb.split(" ", -1));
  }
}
