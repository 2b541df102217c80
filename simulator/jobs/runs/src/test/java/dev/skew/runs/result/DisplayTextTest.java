package dev.skew.runs.result;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DisplayTextTest {

  @Test
  void timesShowHoursOnlyWhenNeeded() {
    assertThat(DisplayText.clock(0)).isEqualTo("0:00.000");
    assertThat(DisplayText.clock(247_250_000_000L)).isEqualTo("4:07.250");
    assertThat(DisplayText.clock(3_847_250_000_000L)).isEqualTo("1:04:07.250");
  }

  @Test
  void durationsUseASuitableUnit() {
    assertThat(DisplayText.roughDuration(8.4)).isEqualTo("8 s");
    assertThat(DisplayText.roughDuration(200)).isEqualTo("3 min");
    assertThat(DisplayText.roughDuration(9_000)).isEqualTo("2.5 h");
  }

  @Test
  void argumentsAreQuotedOnlyWhenNeeded() {
    assertThat(DisplayText.quoted("scenarios/a-b_1.yaml")).isEqualTo("scenarios/a-b_1.yaml");
    assertThat(DisplayText.quoted("my file's.yaml")).isEqualTo("'my file'\\''s.yaml'");
  }
}
