package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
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
          absent(up)                                | absent(up)
          used > size                               | used > size
          """)
  void chartsWhatEachAlternativeCompares(String expression, String charts) {
    PromqlEngine engine = new PromqlEngine(PromqlOptions.of(Mode.V3));

    assertThat(
            AlertChart.of(engine.parse(expression)).stream()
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
