package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.observe.template.TemplateFacts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules over 40 series of 1,000 samples give the same transitions under a limit of 8,000. */
class LimitedReplayTest {
  private static final long MINUTE = 60_000;

  private final TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
  private int selections;

  LimitedReplayTest() {
    for (int i = 0; i < 40; i++) {
      for (int minute = 0; minute < 1_000; minute++) {
        store.add(
            Labels.of(Labels.NAME, "x", "i", "" + i, "job", "" + i / 2),
            minute * MINUTE,
            (minute + 7 * i) % 100);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x > 90",
        "sum(x) > 2000",
        "x > scalar(avg(x))",
        "x > 90 and on () minute() > 30",
        "absent(x > 98)",
        "label_replace(x{i='0'}, 'i', '1', 'i', '0') > on (i) group_left x",
        "x > avg_over_time(x[6h])",
        "sum by (job) (avg_over_time(x[6h])) > 100",
        "x > ignoring (i) group_left avg without (i) (avg_over_time(x[6h]))"
      })
  void dividesByTimeOrBySeries(String expression) {
    List<AlertTransition> expected = replay(expression, Long.MAX_VALUE);

    assertThat(replay(expression, 8_000)).isNotEmpty().isEqualTo(expected);
    assertThat(selections).as("fewer queries than steps").isBetween(3, 999);
  }

  private List<AlertTransition> replay(String expression, long maxSamples) {
    PromqlOptions options =
        PromqlOptions.of(Mode.V3).withLimits(new PromqlOptions.Limits(11_000, maxSamples));
    SeriesSource counted =
        (matchers, from, to) -> {
          selections++;
          return store.select(matchers, from, to);
        };
    RuleSetup setup =
        new RuleSetup(
            new PromqlEngine(options),
            counted,
            (series, at, value) -> {},
            Phases.NONE,
            new TemplateFacts.Server(Labels.EMPTY, ""));
    List<RuleGroup> groups =
        AlertFixture.groups(
            "groups: [{name: g, interval: 1m, rules: [{alert: A, expr: \"" + expression + "\"}]}]");
    List<AlertTransition> transitions = new ArrayList<>();
    RuleReplay.run(
        groups, rule -> List.of(), setup, 0, 999 * MINUTE, (rule, each) -> transitions.add(each));
    return transitions;
  }
}
