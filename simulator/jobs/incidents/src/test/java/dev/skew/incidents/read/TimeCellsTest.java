package dev.skew.incidents.read;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeCellsTest {

  @ParameterizedTest
  @CsvSource({
    "' - 14:40', until 14:40",
    "' to 14:40', until 14:40",
    "' - alert fired', alert fired",
    "' (approx)', approx",
    "' approx (from logs)', approx (from logs)"
  })
  void aRemarkKeepsItsMeaning(String rest, String remark) {
    assertThat(TimeCells.remark(rest)).isEqualTo(remark);
  }
}
