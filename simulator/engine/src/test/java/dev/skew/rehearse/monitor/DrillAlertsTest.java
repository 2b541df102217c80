package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillAlertsTest {

  @ParameterizedTest
  @CsvSource({
    "Clock on {{ $labels.instance }} is off by {{ $value }}, Clock on a host is off by {{ $value }}",
    "{{ $labels.instance }} is down, A host is down",
    "Pod {{ $labels.pod }} keeps crashing, A pod keeps crashing",
    "No node can take pod {{ $labels.pod }}, No node can take a pod",
    "The slot {{ $labels.slot_name }} on {{ $labels.instance }} is idle, A slot on a host is idle",
    "Act now. Instance {{ .Labels.instance | stripPort }} is down, Act now. An instance is down",
    "https://example.com/d?host={{ $labels.instance }}, https://example.com/d?host="
  })
  void anAlertThatNamesNoHostReadsAsASentence(String annotation, String expected) {
    assertThat(DrillAlerts.withoutHosts(annotation)).isEqualTo(expected);
  }
}
