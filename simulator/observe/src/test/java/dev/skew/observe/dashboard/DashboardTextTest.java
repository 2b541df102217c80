package dev.skew.observe.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DashboardTextTest {

  @Test
  void findingsHaveOnlyUnhealthyRowsAndEndWithTheWorst() {
    String text =
        findings(
            row("orders", 0.9, Severity.PAGE),
            row("cart", 0, Severity.OK),
            row("web", 0.02, Severity.WARN));

    assertThat(text.strip().lines())
        .containsExactly(
            "Needs attention (worst last)",
            "  Services: web     errors  2.00 %  warn",
            "  Services: orders  errors  90.0 %  page");
  }

  @Test
  void healthyAndUnmeasuredRowsAreNoFindings() {
    assertThat(findings(row("cart", 0, Severity.OK), row("web", Double.NaN, Severity.NONE)))
        .isEmpty();
  }

  private static Row row(String name, double errors, Severity severity) {
    return new Row(
        name,
        List.of(new Figure(errors, Unit.SHARE, Limits.NONE, severity, ""), Figure.UNKNOWN),
        "");
  }

  private static String findings(Row... rows) {
    Panel panel =
        new Panel("Services", Panel.Form.TABLE, "", List.of("errors", "p99"), List.of(rows));
    return DashboardText.findings(new DashboardView("services", "Services", 0, List.of(panel)));
  }
}
