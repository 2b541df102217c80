package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.Statistics.Quantiles;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats the report as text. */
final class FidelityText {

  private static final int METRIC_WIDTH = 52;

  private FidelityText() {}

  static String of(FidelityReport report) {
    StringBuilder text = new StringBuilder();
    text.append(
        line(
            "Simulated: etcd %s, the version of the built-in recordings%n",
            RecordingSet.ETCD_VERSION));
    String experiment = "";
    for (Comparison comparison : report.comparisons()) {
      if (!comparison.experiment().name().equals(experiment)) {
        experiment = comparison.experiment().name();
        text.append('\n').append(experiment).append('\n');
        text.append(heading());
      }
      text.append(row(comparison));
    }
    text.append("\nBehaviors\n");
    for (BehaviorResult behavior : report.behaviors()) {
      text.append(
          line(
              "  %-4s%2d. %s%n        %s%n",
              behavior.reproduced() ? "yes" : "NO",
              behavior.number(),
              behavior.description(),
              behavior.evidence()));
    }
    long reproduced = report.behaviors().stream().filter(BehaviorResult::reproduced).count();
    return text.append(
            line(
                "%nKS: Kolmogorov-Smirnov distance. p: p-value (sequential requests are "
                    + "compared per run).%nOutside the percentile tolerance: %d; significantly "
                    + "different (OFF): %d.%nAn exact model would have at least as many OFF in %s "
                    + "%% of studies.%n%n%d of %d metrics within bounds, %d of %d behaviors "
                    + "reproduced%n%s%n",
                report.tested().size(),
                report.failed().size(),
                number(report.failureCountPValue() * 100, 0),
                report.comparisons().size() - report.failed().size(),
                report.comparisons().size(),
                reproduced,
                report.behaviors().size(),
                report.passes()
                    ? "Passed: the differences are consistent with sampling error."
                    : "FAILED: the simulation differs significantly from the recordings."))
        .toString();
  }

  private static String heading() {
    return line(
        "  %-" + METRIC_WIDTH + "s %5s %27s %6s %27s %6s %7s%n",
        "metric",
        "n",
        "recorded p50/p90/p99",
        "n",
        "simulated p50/p90/p99",
        "KS",
        "p");
  }

  private static String row(Comparison comparison) {
    return line(
        "  %-" + METRIC_WIDTH + "s %5d %27s %6d %27s %6s %7s  %s%n",
        comparison.metric() + (comparison.unit() == Series.Unit.COUNT ? " (count)" : ""),
        comparison.n(),
        quantiles(comparison.recorded()),
        comparison.simulatedN(),
        quantiles(comparison.simulated()),
        number(comparison.test().distance(), 3),
        number(comparison.pValue(), 4),
        comparison.passes() ? "ok" : "OFF");
  }

  private static String quantiles(Quantiles quantiles) {
    return number(quantiles.p50(), 1)
        + " "
        + number(quantiles.p90(), 1)
        + " "
        + number(quantiles.p99(), 1);
  }

  private static String number(double value, int digits) {
    return Double.isNaN(value)
        ? "-"
        : BigDecimal.valueOf(value).setScale(digits, RoundingMode.HALF_UP).toPlainString();
  }

  private static String line(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
