package dev.skew.history.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.threshold.ThresholdChart;
import dev.skew.history.threshold.ThresholdChart.Outcome;
import dev.skew.history.threshold.ThresholdChart.Position;
import dev.skew.history.threshold.ThresholdChart.Shade;
import dev.skew.judge.rule.ValueUnit;
import dev.skew.kernel.text.Opening;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.HtmlWriter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ThresholdPlotTest {

  private static final List<Double> THRESHOLDS = List.of(100.0, 200.0);

  @Test
  void eachSettingShowsItsOwnIncidentsAndFalsePages() {
    String html = html(chart(THRESHOLDS, 130f, 20f, 150f, 20f));

    assertThat(html)
        .containsSubsequence(
            "later period", "current: 100", "M210.0 16l", "✓", "recommended: 200", "✕")
        .containsOnlyOnce("✓")
        .containsPattern(">1m</td><td[^>]*>1 of 1</td><td[^>]*>1m30s</td><td[^>]*>3\\.5")
        .containsPattern(">5m</td><td[^>]*>0 of 1</td><td[^>]*>-</td><td[^>]*>0");
  }

  @Test
  void titlesAndExpressionsStayText() {
    assertThat(html(chart(THRESHOLDS, 1f)))
        .contains("&lt;b&gt;jam", "queue{tray=&quot;&lt;b&gt;&quot;}")
        .doesNotContain("<b>");
  }

  @Test
  void aRuleWithoutAThresholdHasOnlyItsValuesAndTheirGaps() {
    assertThat(html(chart(List.of(Double.NaN), 1f, 1f, null, 1f)))
        .contains("M100.0 98.0H320.0V98.0H540.0M760.0 98.0H980.0")
        .doesNotContain("class=\"threshold", "NaN");
  }

  @Test
  void onlyASpikeCompressesTheAxis() {
    ValueAxis plain = ValueAxis.of(chart(THRESHOLDS, 20f, 20f, 20f, 20f, 260f), THRESHOLDS);
    ValueAxis spiky = ValueAxis.of(chart(THRESHOLDS, 20f, 20f, 20f, 20f, 1e6f), THRESHOLDS);

    assertThat(plain.ticks()).containsExactly(50.0, 100.0, 150.0, 200.0, 250.0);
    assertThat(spiky.fraction(100) - spiky.fraction(20)).isGreaterThan(0.08);
    assertThat(spiky.ticks()).containsExactly(50.0, 1e3, 1e4, 1e5, 1e6);
  }

  @Test
  void labelsAreShort() {
    assertThat(Stream.of(-0.0, 0.1 + 0.2, 1200.0, -2.5e9, 2e-9).map(ValueAxis::label))
        .containsExactly("0", "0.3", "1200", "-2.5B", "2E-9");
  }

  private static String html(ThresholdChart chart) {
    return HtmlWriter.page(new Document("Chart", new Opening(), ThresholdPlot.of(chart)));
  }

  private static ThresholdChart chart(List<Double> thresholds, @Nullable Float... values) {
    String title = "queue{tray=\"<b>\"}";
    List<@Nullable Float> buckets = Arrays.<@Nullable Float>asList(values);
    return new ThresholdChart(
        title,
        ValueUnit.NONE,
        true,
        0,
        60_000,
        180_000L,
        1,
        buckets,
        buckets,
        List.of(new Shade(120_000, 180_000, "<b>jam")),
        thresholds,
        List.of(title + " > 100", title + " > 200"),
        List.of(60.0, 300.0),
        new Position(0, 0),
        new Position(thresholds.size() - 1, 1),
        List.of(
            new Outcome(List.of(0), 90.0, 1, 3.5, List.of(0), false),
            new Outcome(List.of(), null, 0, 0, List.of(), false)),
        List.of(List.of(0, 1), List.of(1, 1)));
  }
}
