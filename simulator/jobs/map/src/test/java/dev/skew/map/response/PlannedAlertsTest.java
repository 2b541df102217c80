package dev.skew.map.response;

import static dev.skew.map.plan.PlannedSite.Effect.PAGES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.rule.RuleShape;
import dev.skew.judge.verdict.Verdict;
import dev.skew.map.plan.PlannedSite;
import dev.skew.map.plan.Runtimes;
import dev.skew.map.plan.TuningSetup;
import dev.skew.map.trial.Evaluators;
import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Seeds;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.rehearse.adopt.Basis;
import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedAlertsTest {
  private static final PlannedSite ERRORS = PlannedSite.onErrors("5m");

  @Test
  void anAlertThatDetectsAnAimedFaultIsCreditedWithNoOther() {
    Judgment judgment =
        judge(ERRORS, ERRORS.run("app-outage-web", PAGES), ERRORS.run("app-outage-api", PAGES));

    assertThat(judgment.verdict().detectedFaults()).containsExactly("app-outage-web");
  }

  @Test
  void otherwiseTheFailureOfAnotherComponentCanEarnADetection() {
    Judgment judgment =
        judge(ERRORS, ERRORS.run("app-outage-web"), ERRORS.run("app-outage-api", PAGES));

    assertThat(judgment.verdict().kind()).isEqualTo(Verdict.Kind.DETECTS);
    assertThat(judgment.verdict().detectedFaults()).containsExactly("app-outage-api");
    assertThat(judgment.facts().aimed()).extracting(PlannedFault::name).contains("app-outage-api");
  }

  @Test
  void noFaultIsAimedAtAnAlertThatNoRunEvaluated() {
    Judgment judgment = judge(ERRORS);

    assertThat(judgment.verdict().kind()).isEqualTo(Verdict.Kind.NOT_TESTED);
    assertThat(judgment.facts().aimed()).isEmpty();
  }

  @Test
  void anAlertOnANameThatTheSystemLacksCannotFire() {
    Verdict verdict =
        judge(PlannedSite.of("rate(http_requests_total{job=\"wbe\"}[5m]) > 9")).verdict();

    assertThat(verdict.kind()).isEqualTo(Verdict.Kind.CANNOT_FIRE);
    assertThat(verdict.reason()).contains("wbe");
  }

  @Test
  void withoutTheRuntimeThatTheMetricsSuggestOnlySilenceIsAssumed() {
    PlannedSite spring =
        PlannedSite.withPreset(
            "micrometer", "rate(http_server_requests_seconds_count{status=~\"5..\"}[5m]) > 9");

    Judgment silent = judge(spring, spring.run("app-slow-web"));
    Judgment paging = judge(spring, spring.run("app-outage-web", PAGES));

    assertThat(silent.verdict().reason()).endsWith("; a runtime could change this");
    assertThat(silent.facts().basis()).isEqualTo(Basis.ASSUMED);
    assertThat(paging.verdict().kind()).isEqualTo(Verdict.Kind.DETECTS);
    assertThat(paging.facts().basis()).isEqualTo(Basis.KNOWN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | false | ASSUMED | ; it stays silent if web retries calls to api
          true  | true  | KNOWN   | app-outage-web after 1m
          false | true  | ASSUMED | ; it fires for app-outage-web if web retries calls to api
          false | false | KNOWN   | returned no data
          """)
  void aVerdictIsAssumedIfAnAlternativeSettingChangesIt(
      boolean fires, boolean firesInRerun, Basis basis, String reason) {
    Judgment judgment = judge(ERRORS, withRerun(outage(fires), outage(firesInRerun)));

    assertThat(judgment.facts().basis()).isEqualTo(basis);
    assertThat(judgment.verdict().reason()).contains(reason);
  }

  @Test
  void aDetectionIsNotAssumedIfAnotherFaultFiresTheAlertInAnyCase() {
    Judgment judgment =
        judge(ERRORS, withRerun(outage(true), outage(false)), ERRORS.run("app-outage-api", PAGES));

    assertThat(judgment.facts().basis()).isEqualTo(Basis.KNOWN);
  }

  @Test
  void onlyFamiliesThatFiredTheAlertAreAddedToItsFaults() {
    Judgment judgment =
        judge(ERRORS, ERRORS.run("app-slow-api", PAGES), ERRORS.run("app-outage-api"));

    assertThat(judgment.facts().aimed())
        .extracting(PlannedFault::name)
        .contains("app-outage-web", "app-slow-api")
        .doesNotContain("app-outage-api");
    assertThat(judgment.facts().signals()).containsOnlyKeys("http_requests_total");
  }

  private static TrialOutcome outage(boolean fires) {
    return fires ? ERRORS.run("app-outage-web", PAGES) : ERRORS.run("app-outage-web");
  }

  private static TrialOutcome withRerun(TrialOutcome first, TrialOutcome rerun) {
    Alternative retries =
        new Alternative(
            SettingValue.parse("web:api.retries=0"), SettingValue.parse("web:api.retries=2"));
    return first.with(List.of(new TrialOutcome.Rerun(List.of(retries), List.of(rerun))));
  }

  private static Judgment judge(PlannedSite site, TrialOutcome... faultRuns) {
    RuleSet rules = site.rules();
    TuningSetup setup = site.plan().setup(rules, Seeds.of(1, 2));
    RuleEvaluator evaluator = Evaluators.of(rules, false, rule -> Optional.empty());
    List<TrialOutcome> outcomes =
        Stream.concat(Stream.of(site.idle()), Stream.of(faultRuns)).toList();
    return new PlannedAlerts(rules, setup, setup.adoption(), Runtimes.of(setup, setup.adoption()))
        .judge(RuleRuns.of(evaluator, RuleRuns.TUNED, outcomes).get(0), RuleShape.of(rules).get(0));
  }
}
