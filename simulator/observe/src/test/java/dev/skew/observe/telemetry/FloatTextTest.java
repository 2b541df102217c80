package dev.skew.observe.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks the output against Go's {@code strconv.FormatFloat} with {@code 'g'} and {@code 'f'}. */
class FloatTextTest {

  @Test
  void generalUsesAnExponentFromOneMillion() {
    assertThat(FloatText.general(999_999)).isEqualTo("999999");
    assertThat(FloatText.general(1_000_000)).isEqualTo("1e+06");
    assertThat(FloatText.general(12_345_678.5)).isEqualTo("1.23456785e+07");
    assertThat(FloatText.general(0.0001)).isEqualTo("0.0001");
    assertThat(FloatText.general(0.00001)).isEqualTo("1e-05");
  }

  @Test
  void plainUsesAnExponentOnlyForExtremeValues() {
    assertThat(FloatText.plain(12_345_678_901_234.0)).isEqualTo("12345678901234");
    assertThat(FloatText.plain(1e21)).isEqualTo("1e+21");
    assertThat(FloatText.plain(0.000001)).isEqualTo("0.000001");
    assertThat(FloatText.plain(-0.00000015)).isEqualTo("-1.5e-07");
  }

  @Test
  void usesTheShortestRoundTripDigits() {
    assertThat(FloatText.plain(0.1 + 0.2)).isEqualTo("0.30000000000000004");
    assertThat(FloatText.plain(2.0e-3)).isEqualTo("0.002");
    assertThat(FloatText.plain(2.2250738585072014e-308)).isEqualTo("2.2250738585072014e-308");
    assertThat(FloatText.plain(Double.parseDouble("2e23"))).isEqualTo("2e+23");
    assertThat(FloatText.plain(0x1p-44)).isEqualTo("5.684341886080802e-14");
  }

  @Test
  void formatsSpecialValues() {
    assertThat(FloatText.general(Double.NaN)).isEqualTo("NaN");
    assertThat(FloatText.general(Double.POSITIVE_INFINITY)).isEqualTo("+Inf");
    assertThat(FloatText.plain(Double.NEGATIVE_INFINITY)).isEqualTo("-Inf");
    assertThat(FloatText.plain(-0.0)).isEqualTo("-0");
  }

  @Test
  void boundsAreNeverIntegers() {
    assertThat(FloatText.bound(1)).isEqualTo("1.0");
    assertThat(FloatText.bound(0.5)).isEqualTo("0.5");
    assertThat(FloatText.bound(1e6)).isEqualTo("1e+06");
    assertThat(FloatText.bound(Double.POSITIVE_INFINITY)).isEqualTo("+Inf");
  }
}
