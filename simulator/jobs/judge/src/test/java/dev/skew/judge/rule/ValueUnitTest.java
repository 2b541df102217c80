package dev.skew.judge.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.RecordingRules;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueUnitTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time() - last_backup > 9                                         | SECONDS
          (expiry - time()) / 86400 < 9                                    | NONE
          boot_time_seconds > 9                                            | NONE
          histogram_quantile(0.9, rate(t_seconds_bucket[5m])) > 9          | SECONDS
          histogram_quantile(0.9, rate(t_milliseconds_bucket[5m])) > 9     | NONE
          rate(t_seconds_sum[5m]) / rate(t_seconds_count[5m]) > 9          | SECONDS
          rate(cpu_seconds_total[5m]) > 9                                  | NONE
          changes(a_seconds[5m]) > 9                                       | NONE
          count(a_bytes) > 9                                               | NONE
          min(size_bytes - used_bytes) < 9                                 | BYTES
          used_bytes / 1024 > 9                                            | NONE
          rate(sent_bytes_total[5m]) > 9                                   | BYTES_PER_SECOND
          sum(rate(errors_total[5m])) > 9                                  | PER_SECOND
          1 - free_bytes / size_bytes > 0.9                                | RATIO
          used_bytes > 0.9 * size_bytes                                    | RATIO
          100 * rate(errors_total[5m]) / rate(calls_total[5m]) > 9         | PERCENT
          rate(rows_total[5m]) / rate(queries_total[5m]) > 9               | NONE
          rate(errors_total[5m]) / increase(calls_total[5m]) > 0.1         | NONE
          job:errors:share > 0.1                                           | RATIO
          job:t_seconds:rate5m > 9                                         | NONE
          loop > 9                                                         | NONE
          """)
  void aUnitFollowsFromNamesAndOperations(String expression, ValueUnit unit)
      throws BadFileException {
    String text =
        """
        groups:
          - name: g
            rules:
              - {alert: A, expr: '%s'}
              - {record: 'job:errors:share', expr: 'rate(errors_total[5m]) / rate(calls_total[5m])'}
              - {record: loop, expr: loop + 1}
        """
            .formatted(expression);
    List<RuleGroup> groups = RuleFile.read("rules.yml", text, RuleFile.Dialect.DEFAULT).groups();
    RuleLimit limit = RuleLimit.in(groups.get(0).rules().get(0).expression()).orElseThrow();

    assertThat(ValueUnit.of(limit, RecordingRules.of(groups))).isEqualTo(unit);
  }

  @ParameterizedTest
  @CsvSource({
    "SECONDS, 89000, 1d1h",
    "SECONDS, -0.25, -250ms",
    "SECONDS, 0, 0s",
    "BYTES, 1610612736, 1.5 GiB",
    "BYTES_PER_SECOND, 2048, 2 KiB/s",
    "RATIO, 0.02, 2%",
    "RATIO, 0.9995, 99.95%",
    "NONE, 1234, 1230"
  })
  void aValueIsWrittenInItsUnit(ValueUnit unit, double value, String text) {
    assertThat(unit.text(value, 3)).isEqualTo(text);
  }
}
