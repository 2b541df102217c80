package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrafanaRulesTest {
  private static final String RISING = "0 2 4 6 8 10";

  /** A range query of three points, a reducer and a condition. */
  static String rule(String reducer, String condition) {
    return """
        apiVersion: 1
        groups:
        - name: g
          folder: Storage
          interval: 15s
          rules:
          - title: Late
            condition: C
            for: 0s
            noDataState: OK
            annotations: {summary: '{{ $labels.node }}: {{ $values.B.Value }}'}
            data:
            - refId: A
              datasourceUid: metrics
              relativeTimeRange: {from: 30, to: 0}
              model: {expr: lag, instant: false, intervalMs: 15000}
            - {refId: total, datasourceUid: metrics, model: {expr: sum(lag), instant: true}}
            - {refId: B, datasourceUid: __expr__, model: {type: reduce, expression: A, reducer: %s}}
            - {refId: C, datasourceUid: __expr__, model: {%s}}
        """
        .formatted(reducer, condition);
  }

  static String threshold(String type, String params) {
    return "type: threshold, expression: B, conditions: [{evaluator: {type: %s, params: [%s]}}]"
        .formatted(type, params);
  }

  static String classic(String reducer, String type, String params) {
    return "type: classic_conditions, conditions: [{query: {params: [A]}, "
        + "reducer: {type: %s}, evaluator: {type: %s, params: [%s]}}]"
            .formatted(reducer, type, params);
  }

  @ParameterizedTest
  @CsvSource({"last,45", "max,45", "mean,60", "median,60", "min,75", "sum,30"})
  void reducerCoversBothEndsOfTheRange(String reducer, long seconds) {
    assertThat(changes(rule(reducer, threshold("gt", "5")), RISING)).containsExactly(seconds);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "within_range;[30, 60]", "within_range_included;[15, 75]", "outside_range;[0, 15, 75]",
        "outside_range_included;[0, 30, 60]", "lte;[0, 30]", "eq;[15, 30]"
      })
  void evaluatorsHonorTheirBounds(String type, String seconds) {
    assertThat(changes(rule("last", threshold(type, "2, 8")), RISING)).hasToString(seconds);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "$B;[15]", "$B > 2 && ${B} < 8;[30, 60]", "$B < 1 || $total > 9;[0, 15, 75]",
        "($B > 2) + ($B > 6) == 1;[30, 60]", "$total + $B > 2 ** 3;[45]", "abs(5 - $B) < 2;[30, 60]"
      })
  void mathFiresWhenItIsNotZero(String math, String seconds) {
    assertThat(changes(rule("last", "type: math, expression: '" + math + "'"), RISING))
        .hasToString(seconds);
  }

  @Test
  void instantQueryIgnoresTheReducerAndHonorsTheEndOfTheRange() {
    String text = rule("sum", threshold("gt", "5")).replace("instant: false", "instant: true");

    assertThat(changes(text, RISING)).containsExactly(45L);
    assertThat(changes(text.replace("to: 0", "to: 15"), RISING)).containsExactly(60L);
  }

  @Test
  void reducerModeHandlesNonNumbers() {
    String above = threshold("gt", "5");
    String values = "1 Inf NaN 9 1 1";

    assertThat(changes(rule("mean, settings: {mode: dropNN}", above), values))
        .containsExactly(45L, 60L);
    assertThat(
            changes(rule("last, settings: {mode: replaceNN, replaceWithValue: 6}", above), values))
        .containsExactly(15L, 60L);
  }

  @Test
  void alertHasTheFolderAndTheComparedValue() {
    AlertTransition alert =
        fixture(rule("mean", threshold("gt", "5")), RISING).step(Phases.NONE, 75).get(0);

    assertThat(alert.labels().get("grafana_folder")).isEqualTo("Storage");
    assertThat(alert.annotations()).containsEntry("summary", "a: 6");
  }

  @Test
  void classicConditionIsOneAlertForAllSeries() {
    AlertFixture fixture =
        fixture(rule("last", classic("diff", "gt", "3")), RISING).with("lag{node='b'}", RISING);

    assertThat(fixture.transitionsUntil(75))
        .containsExactly("30s Late{grafana_folder=\"Storage\"} inactive -> firing");
  }

  @Test
  void classicConditionsCombineFromLeftToRight() {
    String more =
        ", {query: {params: [total]}, operator: {type: %s}, evaluator: {type: gt, params: [%d]}}";
    String model =
        classic("last", "lt", "3")
            .replace("}}]", "}}" + more.formatted("or", 7) + more.formatted("and", 1) + "]");

    assertThat(changes(rule("last", model), RISING)).containsExactly(15L, 30L, 60L);
  }

  @Test
  void noDataFiresOnlyIfItsStateIsAlerting() {
    String text = rule("last", threshold("gt", "5"));

    assertThat(changes(text, "1 stale")).isEmpty();
    assertThat(changes(text.replace("OK", "Alerting"), "1 stale")).containsExactly(45L);
  }

  @Test
  void recoveryThresholdKeepsTheAlertFiring() {
    String model =
        threshold("gt", "5").replace("}}]", "}, unloadEvaluator: {type: lt, params: [2]}}]");

    assertThat(changes(rule("last", model), "3 6 3 3 1 3")).containsExactly(15L, 60L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "expr: lag;rawSql: x;data source metrics is not Prometheus",
        "expr: lag;expr: lag, datasource: {type: loki};data source loki",
        "for: 0s;isPaused: true;paused",
        "expression: B;expression: A;without a reduce",
        "expression: A;expression: C;refers to itself",
        "type: reduce;type: resample;resample"
      })
  void unsupportedRuleIsSkipped(String from, String to, String reason) throws Exception {
    RuleFile file = RuleFormatsTest.read(rule("last", threshold("gt", "5")).replace(from, to));

    assertThat(file.skipped()).singleElement().asString().contains("skipped Late", reason);
  }

  /** The seconds at which the alert starts or stops firing. */
  private static List<Long> changes(String text, String values) {
    return fixture(text, values).replay(Phases.NONE, 75).stream()
        .map(each -> each.atMillis() / 1000)
        .toList();
  }

  private static AlertFixture fixture(String text, String values) {
    return new AlertFixture(AlertFixture.groups(text)).with("lag{node='a'}", values);
  }
}
