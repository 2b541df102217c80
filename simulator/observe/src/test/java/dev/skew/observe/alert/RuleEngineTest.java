package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RuleEngineTest {

  @Test
  void firesAtTheFirstEvaluationWithoutFor() {
    AlertFixture fixture =
        AlertFixture.of("- {alert: A, expr: x > 0}").with("x{job=\"a\"}", "0 1 1 0 0");

    assertThat(fixture.transitionsUntil(60))
        .containsExactly(
            "15s A{job=\"a\"} inactive -> firing", "45s A{job=\"a\"} firing -> inactive");
  }

  @Test
  void roundsForUpToWholeIntervals() {
    AlertFixture fixture = AlertFixture.of("- {alert: A, expr: x > 0, for: 20s}").with("x", "1x10");

    assertThat(fixture.transitionsUntil(120))
        .containsExactly("0s A inactive -> pending", "30s A pending -> firing");
  }

  @Test
  void resetsAPendingAlertAtItsFirstGap() {
    AlertFixture fixture =
        AlertFixture.of("- {alert: A, expr: x > 0, for: 30s}").with("x", "1 1 0 1 1 1 1");

    assertThat(fixture.transitionsUntil(90))
        .containsExactly(
            "0s A inactive -> pending",
            "30s A pending -> inactive",
            "45s A inactive -> pending",
            "75s A pending -> firing");
  }

  @Test
  void keepsFiringFromTheFirstEvaluationThatMissedTheSeries() {
    AlertFixture fixture =
        AlertFixture.of("- {alert: A, expr: x > 0, keep_firing_for: 30s}")
            .with("x", "1 0 1 0 0 0 0");

    assertThat(fixture.transitionsUntil(90))
        .containsExactly("0s A inactive -> firing", "75s A firing -> inactive");
  }

  @Test
  void firesForEveryElementWhateverItsValue() {
    AlertFixture fixture = AlertFixture.of("- {alert: A, expr: x}").with("x", "0 NaN stale");

    assertThat(fixture.transitionsUntil(60))
        .containsExactly("0s A inactive -> firing", "30s A firing -> inactive");
  }

  @Test
  void neverFiresIfALabelContainsTheValue() {
    AlertFixture fixture =
        AlertFixture.of("- {alert: A, expr: x, for: 15s, labels: {v: \"{{ $value }}\"}}")
            .with("x", "1+1x4");

    assertThat(fixture.transitionsUntil(30))
        .containsExactly(
            "0s A{v=\"1\"} inactive -> pending",
            "15s A{v=\"1\"} pending -> inactive",
            "15s A{v=\"2\"} inactive -> pending",
            "30s A{v=\"2\"} pending -> inactive",
            "30s A{v=\"3\"} inactive -> pending");
  }

  @Test
  void writesAlertsSeriesUntilTheAlertEnds() {
    AlertFixture fixture =
        AlertFixture.of("- {alert: A, expr: x > 0, for: 15s, labels: {team: t}}")
            .with("x", "0 1 1 0");

    fixture.transitionsUntil(45);

    assertThat(fixture.query("ALERTS", 15))
        .containsExactly("ALERTS{alertname=\"A\", alertstate=\"pending\", team=\"t\"} 1.0");
    assertThat(fixture.query("ALERTS", 30))
        .containsExactly("ALERTS{alertname=\"A\", alertstate=\"firing\", team=\"t\"} 1.0");
    assertThat(fixture.query("ALERTS_FOR_STATE", 30))
        .containsExactly("ALERTS_FOR_STATE{alertname=\"A\", team=\"t\"} 15.0");
    assertThat(fixture.query("{__name__=~\"ALERTS.*\"}", 45)).isEmpty();
  }

  @Test
  void laterRulesReadTheOutputOfEarlierOnes() {
    AlertFixture fixture =
        AlertFixture.of(
                """
                - {record: "job:x:sum", expr: sum by (job) (x), labels: {kind: total}}
                - {alert: A, expr: "job:x:sum > 2"}
                - {alert: B, expr: "ALERTS{alertname='A'}"}
                """)
            .with("x{job=\"a\",i=\"1\"}", "1 2")
            .with("x{job=\"a\",i=\"2\"}", "1 2");

    assertThat(fixture.transitionsUntil(15))
        .containsExactly(
            "15s A{job=\"a\", kind=\"total\"} inactive -> firing",
            "15s B{alertstate=\"firing\", job=\"a\", kind=\"total\"} inactive -> firing");
  }

  @Test
  void leavesAlertsUnchangedWhenAQueryFails() {
    AlertFixture fixture =
        AlertFixture.of("- {alert: A, expr: x * on (job) y}")
            .with("x{job=\"a\"}", "1x5")
            .with("y{job=\"a\",i=\"1\"}", "1x5")
            .with("y{job=\"a\",i=\"2\"}", "_ 1 1 stale");
    RuleEngine engine = fixture.engine();
    engine.evaluate(0);

    List<AlertTransition> transitions = engine.evaluate(15_000);

    assertThat(transitions).isEmpty();
    RuleStatus status = engine.statuses().get(0);
    assertThat(status.error()).contains("many-to-many");
    assertThat(status.alerts()).hasSize(1);
    assertThat(engine.evaluate(45_000)).isEmpty();
    assertThat(engine.statuses().get(0).error()).isEmpty();
  }

  @Test
  void rejectsDuplicateLabelSetsAfterApplyingLabels() {
    AlertFixture fixture =
        AlertFixture.of("- {alert: A, expr: x, labels: {i: same}}")
            .with("x{i=\"1\"}", "1")
            .with("x{i=\"2\"}", "1");
    RuleEngine engine = fixture.engine();

    assertThat(engine.evaluate(0)).isEmpty();
    assertThat(engine.statuses().get(0).error())
        .isEqualTo("vector contains metrics with the same labelset after applying alert labels");
  }

  @Test
  void dropsAllAlertsOfARuleThatExceedsTheLimit() {
    AlertFixture fixture =
        new AlertFixture(
                AlertFixture.groups(
                    "groups: [{name: g, limit: 1, rules: [{alert: A, expr: x > 0}]}]"))
            .with("x{i=\"1\"}", "1 1 1")
            .with("x{i=\"2\"}", "0 1 0");

    assertThat(fixture.transitionsUntil(30))
        .containsExactly(
            "0s A{i=\"1\"} inactive -> firing",
            "15s A{i=\"1\"} firing -> inactive",
            "30s A{i=\"1\"} inactive -> firing");
  }

  @Test
  void appliesTheQueryOffsetOfItsGroup() {
    AlertFixture fixture =
        new AlertFixture(
                AlertFixture.groups(
                    "groups: [{name: g, query_offset: 30s, rules: [{alert: A, expr: x > 0}]}]"))
            .with("x", "0 1 1 0");

    assertThat(fixture.transitionsUntil(90))
        .containsExactly("45s A inactive -> firing", "75s A firing -> inactive");
    assertThat(fixture.query("ALERTS", 15)).hasSize(1);
  }

  @Test
  void skipsMissedEvaluations() {
    RuleEngine engine = AlertFixture.of("- {alert: A, expr: x}").with("x", "1x9").engine();

    List<AlertTransition> transitions = engine.evaluate(40_000);

    assertThat(transitions).extracting(AlertTransition::atMillis).containsExactly(30_000L);
    assertThat(engine.nextEvaluationMillis()).isEqualTo(45_000);
  }
}
