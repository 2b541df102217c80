package dev.skew.observe.exposition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class NameEscapingTest {

  @ParameterizedTest
  @CsvSource({
    "ALLOW_UTF_8, metric.name, metric.name",
    "UNDERSCORES, metric.name/with/slashes, metric_name_with_slashes",
    "UNDERSCORES, 5xx:rate, _xx:rate",
    "DOTS, metric.name_a/b, metric_dot_name__a_b",
    "VALUES, metric.name_a, U__metric_2E_name__a"
  })
  void escapesAMetricName(NameEscaping scheme, String name, String escaped) {
    assertThat(scheme.metricName(name)).isEqualTo(escaped);
  }

  @ParameterizedTest
  @CsvSource({"UNDERSCORES, a_b", "VALUES, U__a_3A_b"})
  void escapesAColonInALabelName(NameEscaping scheme, String escaped) {
    assertThat(scheme.labelName("a:b")).isEqualTo(escaped);
  }

  @ParameterizedTest
  @EnumSource
  void keepsALegacyName(NameEscaping scheme) {
    assertThat(scheme.metricName("job:up_total")).isEqualTo("job:up_total");
    assertThat(scheme.labelName("__name__")).isEqualTo("__name__");
  }
}
