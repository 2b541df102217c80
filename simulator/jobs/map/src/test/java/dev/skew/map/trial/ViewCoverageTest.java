package dev.skew.map.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.RuleView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ViewCoverageTest {

  private static final Labels WEB = Labels.of(Labels.NAME, "errors_total", "job", "web");

  private final ViewCoverage view =
      new ViewCoverage(
          RuleView.of(
              AlertCases.ruleSet("{alert: A, expr: 'rate(errors_total{job=\"web\"}[30s]) > 0'}")
                  .groups()));

  private RuleCoverage coverage(Labels series, long scrapeMillis) {
    return view.in(List.of(series), Map.of("web", scrapeMillis)).apply(view.alerts().get(0));
  }

  @Test
  void anAnswerIsReusedOnlyForTheSameSeriesAndIntervals() {
    RuleCoverage first = coverage(WEB, 15_000);

    assertThat(first.isTestable()).isTrue();
    assertThat(coverage(WEB.with("job", "api"), 15_000).isTestable()).isFalse();
    assertThat(coverage(WEB, 60_000).isTestable()).isFalse();
    assertThat(coverage(WEB, 15_000)).isSameAs(first);
  }

  @Test
  void theNameOfAnUnreadMetricCanBeSuggested() {
    assertThat(coverage(WEB.with(Labels.NAME, "up"), 15_000).gaps().toString())
        .doesNotContain("error_total");
    assertThat(coverage(WEB.with(Labels.NAME, "error_total"), 15_000).gaps().toString())
        .contains("error_total");
  }
}
