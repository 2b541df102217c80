package dev.skew.system.postgres.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.whatif.ComparisonJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresMetersTest {

  @ParameterizedTest
  @CsvSource({"no-primary-time, seconds", "two-primaries-time, seconds", "promotions, count"})
  void aComparisonOfForksGivesTheUnit(String measure, String unit) {
    assertThat(ComparisonJson.unit(measure)).isEqualTo(unit);
  }
}
