package dev.skew.observe.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.Seed;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlTimeoutException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The limits on the past of recording rules affect only the query that exceeds them. */
class RecordedHistoryTest {
  private static final long START_MILLIS = 1_800_000_000_000L;
  private static final PromqlOptions OPTIONS = PromqlOptions.of(Mode.V3);

  /** Rules {@code a}, {@code b} and {@code c} over series that exist only in the last minute. */
  private static RecordedHistory history(int series, String expression) throws BadFileException {
    TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    for (int i = 0; i < series; i++) {
      store.add(Labels.of(Map.of(Labels.NAME, "x", "i", "" + i)), START_MILLIS - 60_000, 1);
    }
    String rules =
        """
        groups:
          - name: g
            interval: 15s
            rules: [{record: a, expr: %1$s}, {record: b, expr: %1$s}, {record: c, expr: %1$s}]
        """
            .formatted(expression);
    return new RecordedHistory(
        RuleFile.read("rules.yml", rules, MonitoringProfile.DEFAULT.dialect()).groups(),
        store,
        new RecordedHistory.Settings(
            OPTIONS, Phases.spread(new Seed(1)), START_MILLIS - 30 * 86_400_000L, START_MILLIS));
  }

  private static int count(SeriesSource source, String query) {
    return count(OPTIONS, source, query);
  }

  private static int count(PromqlOptions options, SeriesSource source, String query) {
    PromqlEngine engine = new PromqlEngine(options);
    return ((PromqlResult.Vector) engine.instant(engine.parse(query), source, START_MILLIS))
        .samples()
        .size();
  }

  @Test
  void anOversizedQueryLeavesSmallerOnesWorking() throws BadFileException {
    RecordedHistory history = history(100, "x");

    assertThatThrownBy(() -> count(history.forQueries(), "last_over_time(a[30d])"))
        .hasMessageContaining("history of a");
    assertThat(count(history.forQueries(), "last_over_time(a[1d])")).isEqualTo(100);
    assertThat(count(history.forRules(), "last_over_time(a[1d])")).isEqualTo(100);
  }

  @Test
  void theOutputOfAllRulesIsLimitedPerQuery() throws BadFileException {
    RecordedHistory history = history(32, "x");

    assertThatThrownBy(() -> count(history.forQueries(), "{__name__=~\".+\"} offset 29d23h"))
        .hasMessageContaining("history of c");
    assertThat(history.estimatedBytes()).isZero();
    for (String name : List.of("a", "b", "c")) {
      assertThat(count(history.forQueries(), "last_over_time(" + name + "[30d])")).isEqualTo(32);
    }
  }

  @Test
  void aRuleOverManySeriesIsEvaluatedInSmallerRanges() throws BadFileException {
    assertThat(count(history(10_000, "count(x)").forQueries(), "last_over_time(a[9h])")).isOne();
  }

  @Test
  void theTimeoutOfAQueryStopsTheEvaluationAndLosesNothing() throws BadFileException {
    RecordedHistory history = history(1, "x");
    PromqlOptions expired = OPTIONS.withLimits(new PromqlOptions.Limits(1, 1_000, () -> true));

    assertThatThrownBy(() -> count(expired, history.forQueries(), "last_over_time(a[1d])"))
        .isInstanceOf(PromqlTimeoutException.class);
    assertThat(history.estimatedBytes()).isZero();
    assertThat(count(history.forQueries(), "last_over_time(a[1d])")).isOne();
  }
}
