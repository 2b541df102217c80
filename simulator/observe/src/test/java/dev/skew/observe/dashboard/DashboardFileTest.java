package dev.skew.observe.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.skew.observe.telemetry.Labels;
import org.junit.jupiter.api.Test;

class DashboardFileTest {

  @Test
  void fragmentsNestAndLeaveCaptureGroupsAlone() {
    assertThat(query("query: $divide(sum by (a, b) ($all); $divide(1; 2)) $1").text())
        .isEqualTo("sum by (a, b) (up) / 1 / 2 $1");
  }

  @Test
  void aQueryInheritsWhatItDoesNotSet() {
    assertThat(query("query: up").unit()).isEqualTo(Unit.SHARE);
    assertThat(query("unit: per-second").unit()).isEqualTo(Unit.PER_SECOND);
  }

  @Test
  void anOmittedSeverityIsNeverReached() {
    assertThat(Limits.parse("warn below 1").of(-1e9)).isEqualTo(Severity.WARN);
    assertThat(Limits.parse("warn beyond 1, alert 2").of(-1e9)).isEqualTo(Severity.ALERT);
    assertThat(Limits.parse("warn above 1, page 3"))
        .isEqualTo(new Limits(Limits.Side.ABOVE, 1, 3, 3));
  }

  @Test
  void rowsAreNamedByTheLabelsThatASeriesHas() {
    Labels labels = Labels.EMPTY.with("instance", "db-1:9100").with("a", "$1").with("c", "z");

    assertThat(NameTemplate.fill("{machine}/{a b c}", labels)).isEqualTo("db-1/$1 z");
  }

  @Test
  void mistakesAreRejected() {
    assertRejected("query: $none", "$none is not defined");
    assertRejected("query: $divide(1)", "$divide needs the arguments [a, b]");
    assertRejected("query: $divide(1; (2)", "missing )");
    assertRejected("limits: above 1", "expected limits such as");
    assertRejected("limit: warn above 1", "unknown key");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> DashboardFile.read("test", "fragments: {offset: up}"))
        .withMessage("$offset is already defined");
  }

  private static void assertRejected(String entry, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> query(entry))
        .withMessageContaining(message);
  }

  private static PanelDefinition.Query query(String entry) {
    String text =
        """
        fragments:
          all: up
          divide(a; b): $a / $b
        panels:
          - unit: share
            queries:
              - %s
        """
            .formatted(entry);
    return DashboardFile.read("test", text).panels().get(0).queries().get(0);
  }
}
