package dev.skew.alerts.reproduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.backtest.Sampling;
import dev.skew.history.ruletest.ValueNotation;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.ScriptStore;
import dev.skew.observe.telemetry.Samples;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryExportTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      x > 1000                        | incident: the rule does not fire then
      x > 50                          | near miss: the rule fires then
      x > 10                          | incident: the rule was already firing
      y > 100                         | near miss: the rule selects no recorded series
      sum(x) > 400                    | incident: the alert depends on 101 series
      x > 100 and on () month() == 6  | near miss: month() depends on the date
      x offset -1m > 100              | incident: a negative offset
      x > 100 and on () vector(time()) > 1e9 | incident: on the resampled series, the alert does not fire
      x * time() > 2e11               | near miss: resampling changes how close
      """)
  void saysWhyATestIsMissing(String expression, String reason) throws BadFileException {
    RecordedCase recorded = RecordedCase.ofAlert(expression).withPods(101).concerning("pod", "7");

    assertThat(recorded.export("rules.yml").omissions())
        .anySatisfy(each -> assertThat(each).startsWith("A: no test of the " + reason));
  }

  @Test
  void writesNoFileThatAnotherRuleWouldFail() throws BadFileException {
    HistoryExport.Result result =
        RecordedCase.ofRules(
                "{alert: A, expr: sum(x) > 100}", "{alert: BadJoin, expr: x * on () x}")
            .withPods(8)
            .export("rules.yml");

    assertThat(result.text()).isEmpty();
    assertThat(result.omissions())
        .hasSize(2)
        .allMatch(each -> each.contains("would stop at BadJoin"));
  }

  @Test
  void writesNoLargeTest() throws BadFileException {
    HistoryExport.Result result =
        RecordedCase.ofAlert("max_over_time(x[1d]) > 100")
            .fromMinute(-1440)
            .with("x", minute -> RecordedCase.level(minute) + StrictMath.sin(minute))
            .export("rules.yml");

    assertThat(result.omissions()).hasSize(2).allMatch(each -> each.contains("at most 20 kB"));
  }

  @Test
  void fileNamesAreSafeAndDifferInMoreThanCase() {
    Set<String> taken = new HashSet<>();

    assertThat(
            Stream.of("../Disk full", "disk/full", "磁盘", "x".repeat(300))
                .map(name -> HistoryExport.fileName(name, taken)))
        .containsExactly(
            "Disk-full.history.tests.yml",
            "disk-full-2.history.tests.yml",
            "alert.history.tests.yml",
            "x".repeat(100) + ".history.tests.yml");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "_x3 5x9 _ 0+10x4 stale",
        "9-3x5 0.5x2",
        "0.1 0.2 0.3",
        "NaN NaN NaN +Inf +Inf +Inf 1 2"
      })
  void valuesKeepTheirShortestNotation(String notation) {
    ScriptStore store = new ScriptStore();
    store.load("x", notation, 1, Mode.V3);
    Samples samples = Sampling.readAll(store.select(List.of(), 0, 0).get(0));
    NavigableMap<Long, Double> values = new TreeMap<>();
    for (int i = 0; i < samples.size(); i++) {
      values.put(samples.millisAt(i), samples.valueAt(i));
    }

    assertThat(String.join(" ", ValueNotation.items(values))).isEqualTo(notation);
  }
}
