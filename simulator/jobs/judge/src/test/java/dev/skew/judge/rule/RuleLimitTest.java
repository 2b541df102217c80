package dev.skew.judge.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleLimitTest {

  private static Expr parse(String text) {
    return new PromqlEngine(PromqlOptions.of(Mode.V3)).parse(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          used > size * 0.6                | 0.8   | used / size           | used > size * 0.8
          free < 0.1 * size                | 0.05  | free / size           | free < 0.05 * size
          a + b > on (x) (c * 0.6) and d   | 0.8   | (a + b) / on (x) c    | a + b > on (x) (c * 0.8) and d
          time() - done > 24 * 3600        | 93600 | time() - done         | time() - done > 26 * 3600
          """)
  void aThresholdOrAFactorIsVariedWhereItIsWritten(
      String rule, double value, String measured, String changed) {
    RuleLimit limit = RuleLimit.in(parse(rule)).orElseThrow();

    assertThat(PromqlEngine.format(limit.measured())).isEqualTo(measured);
    assertThat(PromqlEngine.format(limit.withValue(value))).isEqualTo(changed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"up == 0", "a > b", "a > b * c", "a == b * 2", "a > b * 0.6 or c", "absent(a)"})
  void aTestForAStateHasNoLimit(String rule) {
    assertThat(RuleLimit.in(parse(rule))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"a > 7 * 24 * 3600, 86400", "a > (14.4 * 0.001), 0.001", "a > 86400, 1"})
  void theUnitIsWhatTheFirstFactorIsMultipliedBy(String rule, double unit) {
    assertThat(RuleLimit.in(parse(rule)).orElseThrow().unit())
        .isCloseTo(unit, withinPercentage(0.001));
  }

  @Test
  void aGuardCountsTheEventsOfAShareOrAQuantile() {
    Expr share = parse("100 * sum(rate(bad[5m])) / sum(rate(all[5m])) > 5");
    Expr quantile = parse("histogram_quantile(0.9, sum by (job, le) (increase(t_bucket[1h]))) > 1");

    assertThat(
            Stream.of(
                EventCount.ofWhole(share).orElseThrow().requireMoreThan(20, parse("a")),
                EventCount.ofPart(share).orElseThrow().requireMoreThan(3, parse("a")),
                EventCount.ofQuantile(quantile).orElseThrow().requireMoreThan(20, parse("a"))))
        .map(PromqlEngine::format)
        .containsExactly(
            "a and sum(rate(all[5m])) > 20 / 300",
            "a and sum(rate(bad[5m])) > 3 / 300",
            "a and sum by (job) (increase(t_bucket{le=\"+Inf\"}[1h])) > 20");
    assertThat(EventCount.ofPart(parse("1 - rate(ok[5m]) / rate(all[5m]) > 0.1"))).isEmpty();
  }
}
