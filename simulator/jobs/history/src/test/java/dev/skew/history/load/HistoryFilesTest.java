package dev.skew.history.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.runs.job.MemoryLimit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryFilesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Time,__name__,job,Value #A\n1717372800000,x,a,1.5\n1717372860000,x,a,2",
        "sep=;\nTime;x{job=\"a\"}\n03.06.2024 00:01;2\n03.06.2024 00:00;1,5",
        "Time,x{job=\"a\"}\n2024-06-03T02:00+02:00,1.5\n\nTime,y,x{job=\"a\"}\n1717372860,,2",
        "x{job=\"a\"} 1.5 1717372800000\nx{job=\"a\"} 2 1717372860000",
        "[{\"values\":[[1717372860,\"2\"],[1717372800,\"1.5\"]],\"metric\":{\"__name__\":\"x\",\"job\":\"a\"}}]"
      })
  void readsOtherLayouts(String text) {
    Series series = onlySeries(text);
    Samples samples = samplesOf(series);

    assertThat(series.labels()).hasToString("x{job=\"a\"}");
    assertThat(samples.values()).containsExactly(1.5, 2.0);
    assertThat(samples.millisAt(0)).isEqualTo(1_717_372_800_000L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1", "1.2.3", "2024-01-01T08:00:00Z"})
  void aLabelIsNeitherANumberNorATime(String label) {
    Series series = onlySeries("Time,__name__,build,Value\n1717372800,x," + label + ",1.234");

    assertThat(series.labels().get("build")).isEqualTo(label);
    assertThat(samplesOf(series).values()).containsExactly(1.234);
    assertThat(samplesOf(series).millisAt(0)).isEqualTo(1_717_372_800_000L);
  }

  @Test
  void anEmptyCellKeepsTheLabelInTheName() {
    assertThat(onlySeries("Time,series,job,Value\n1717372800,x{job=\"a\"},,1").labels())
        .hasToString("x{job=\"a\"}");
  }

  @Test
  void aTimeThatLostItsLastDigitIsRefused() {
    assertThatThrownBy(() -> onlySeries("x 1 1717372800000\nx 1 171737286000"))
        .hasMessageStartingWith("f:2: ");
  }

  @Test
  void sortsALongTableWithTheNewestRowFirst() {
    String padding = " ".repeat(500);
    String text =
        IntStream.range(0, 3_000)
            .mapToObj(i -> (1_717_372_800 - 60 * i) + "," + -i + padding)
            .collect(Collectors.joining("\n", "Time,x\n", "\n"));

    assertThat(samplesOf(onlySeries(text)).values()).hasSize(3_000).isSorted();
    assertThatThrownBy(() -> onlySeries(text + "Total,5")).hasMessageStartingWith("f:3002:1: ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    Time,Waiting sheets~1717372800,1 | f:1:1: 'Waiting sheets' is not the name of a series; in Grafana
    Time,{job="a"}~1717372800,1 | without rate()
    Time,Value #A~1717372800,1 | set Legend to Verbose
    Time,x,x~1717372800,1,2 | several columns
    Time,x~1717372800,45% | f:2:12: '45%' is formatted
    Time,x~03/06/2024 00:00,1 | write times as
    {__name__="x"} 1 1717372800000~{__name__="x"} 1 17173 | f:2: expected a series
    {"metric":{"__name__":"x"},"values":[1,2],"timestamps":[1717372800000]} | 2 values and 1 timestamps
    {"metric":{"__name__":"x"},"values":[[1, | incomplete JSON
    """)
  void refusesWhatItCouldMisread(String lines, String message) {
    assertThatThrownBy(() -> onlySeries(lines.replace('~', '\n'))).hasMessageContaining(message);
  }

  private static Series onlySeries(String text) {
    List<Series> all =
        HistoryInputs.file("f", text)
            .read(MemoryLimit.ofHeap())
            .select(List.of(), 0, Long.MAX_VALUE);
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  private static Samples samplesOf(Series series) {
    Samples samples = new Samples();
    series.read(0, Long.MAX_VALUE, samples);
    return samples;
  }
}
