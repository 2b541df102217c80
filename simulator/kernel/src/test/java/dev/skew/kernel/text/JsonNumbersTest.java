package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonNumbersTest {

  @Test
  void numbersHaveNoTrailingZerosAndNoExponents() {
    assertThat(JsonNumbers.seconds(1_500_000_000L)).hasToString("1.5");
    assertThat(JsonNumbers.seconds(600_000_000_000L).toPlainString()).isEqualTo("600");
    assertThat(JsonNumbers.number(0.1 + 0.2)).hasToString("0.3");
    assertThat(JsonNumbers.number(1e12).toPlainString()).isEqualTo("1000000000000");
    assertThat(JsonNumbers.number(7)).hasToString("7");
  }
}
