package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertChartTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          abs(skew) > 0.5                           | abs(skew) [> 0.5]
          10 < lag                                  | lag [> 10.0]
          up == 0 or has_leader == 0                | up [== 0.0]; has_leader [== 0.0]
          max without (instance) (a > 1 or b < 2)   | a [> 1.0]; b [< 2.0]
          count(up == 0) > 1                        | count(up == 0) [> 1.0]
          errors > 0.1 unless maintenance == 1      | errors [> 0.1]
          burning{app="a"} and on (app) info        | spent / budget [> 14.0]
          absent(burning)                           | absent(burning)
          absent(up)                                | absent(up)
          used > size                               | used > size
          """)
  void chartsWhatEachAlternativeCompares(String expression, String charts) {
    PromqlEngine engine = new PromqlEngine(PromqlOptions.of(Mode.V3));
    Rule.Recording burning =
        new Rule.Recording("burning", engine.parse("spent / budget > 14"), Labels.EMPTY, Map.of());

    assertThat(
            AlertChart.of(engine.parse(expression), List.of(burning)).stream()
                .map(AlertChartTest::describe)
                .collect(Collectors.joining("; ")))
        .isEqualTo(charts);
  }

  private static String describe(AlertChart chart) {
    return PromqlEngine.format(chart.measured())
        + chart
            .threshold()
            .map(each -> " [%s %s]".formatted(each.symbol(), each.value()))
            .orElse("");
  }
}
