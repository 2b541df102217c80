package dev.skew.serve.incident;

import dev.skew.kernel.text.Keyword;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.rehearse.incident.draft.ReplayKind;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.sandbox.MonitoringSetup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Whether the user's rules would have paged sooner. Delays are seconds after the first fault, up to
 * the notification; they are null where there was no page.
 *
 * @param check null in a result of an earlier release
 */
record RuleCheck(
    long seed,
    String verdict,
    @Nullable Check check,
    @Nullable Double delay,
    @Nullable Double recordedDelay,
    @Nullable Double builtInDelay,
    List<Result> rules,
    List<String> warnings) {

  /** The outcome of a rule, in the order in which results are listed. */
  enum State implements Keyword {
    PAGED,
    FIRED,
    PENDING,
    UNRELATED,
    UNTESTED,
    SILENT
  }

  /**
   * One alerting rule.
   *
   * @param state the label of a {@link State}
   * @param delay until it paged, fired or became pending
   */
  record Result(String name, String state, @Nullable Double delay, String detail) {}

  /**
   * Validates the request without simulating anything.
   *
   * @param scenario the incident's scenario, under the user's monitoring profile
   * @param pageRow the recorded first page; null to compare only with the built-in rules
   */
  static AnalysisQueue.Work prepare(
      Incident incident,
      Scenario scenario,
      MonitoringSetup setup,
      @Nullable Integer pageRow,
      long seed) {
    long faultNanos = incident.firstFaultNanos();
    Double recorded = pageRow == null ? null : delayOf(incident, pageRow, faultNanos);
    RunRequest request = RunRequest.of(scenario.withoutMeasuredExpectations(), seed);
    List<String> notes = new ArrayList<>(setup.notes().notes());
    if (incident.clock().isCompressed()) {
      notes.add(
          "This scenario compresses time but rules run in real time, so a rule that is silent or"
              + " pending here may have fired in the real incident");
    }
    return new AnalysisQueue.Work(
        2,
        runner ->
            new Evaluation(incident, request, setup.alerting(), faultNanos, recorded, notes)
                .run(runner));
  }

  private static double delayOf(Incident incident, int row, long faultNanos) {
    IncidentDocument.Event page =
        incident
            .document()
            .event(row)
            .orElseThrow(() -> IncidentException.invalid("the timeline has no row " + row));
    return Documents.seconds(
        Documents.nanos(page.offset()) - incident.clock().offsetNanos(faultNanos));
  }

  private record Evaluation(
      Incident incident,
      RunRequest request,
      AlertingConfig alerting,
      long faultNanos,
      @Nullable Double recorded,
      List<String> notes) {

    RuleCheck run(SimulationRunner runner) {
      Double builtIn = firstPage(results(MonitoredRun.of(incident, request, runner)));
      MonitoredRun outcome = MonitoredRun.of(incident, request, alerting, runner);
      List<Result> results = new ArrayList<>(results(outcome));
      for (SkippedRule rule : alerting.skipped()) {
        results.add(new Result(rule.name(), State.UNTESTED.label(), null, rule.reason()));
      }
      results.sort(
          Comparator.<Result, State>comparing(
                  each -> State.valueOf(each.state().toUpperCase(Locale.ROOT)))
              .thenComparing(Result::delay, Comparator.nullsLast(Comparator.naturalOrder())));
      List<String> warnings = new ArrayList<>(notes);
      warnings.addAll(outcome.warnings());
      Double delay = firstPage(results);
      Double reference = recorded == null ? builtIn : recorded;
      double interval =
          alerting.rules().stream().mapToLong(RuleGroup::intervalMillis).max().orElse(0) / 1e3;
      if (delay != null && reference != null && Math.abs(reference - delay) < interval) {
        warnings.add(
            "The difference is less than the evaluation interval (%s), so it depends on when the rules happen to be evaluated"
                .formatted(Units.wholeSeconds(interval)));
      }
      Check check = Check.of(incident.document(), outcome);
      long untested =
          results.stream().filter(each -> each.state().equals(State.UNTESTED.label())).count();
      boolean isSymptom = incident.document().replays(ReplayKind.SYMPTOM);
      return new RuleCheck(
          request.seed(),
          new RuleVerdict(check, isSymptom, results.size(), untested, delay, recorded, builtIn)
              .text(),
          check,
          delay,
          recorded,
          builtIn,
          results,
          warnings);
    }

    private List<Result> results(MonitoredRun outcome) {
      List<AlertDelivery> pages = outcome.audit().pages();
      List<RuleGroup> groups = outcome.monitoring().ruleGroups();
      SymptomCoverage symptom =
          new SymptomCoverage(incident.document(), request.scenario(), groups);
      return AlertingConfig.of(groups).alerts().stream()
          .map(rule -> result(rule, outcome, pages, symptom))
          .toList();
    }

    private Result result(
        Rule.Alerting rule,
        MonitoredRun outcome,
        List<AlertDelivery> pages,
        SymptomCoverage symptom) {
      List<AlertEpisode> own =
          outcome.monitoring().episodes().stream().filter(each -> belongsTo(rule, each)).toList();
      long faultMillis = outcome.monitoring().millisAt(faultNanos);
      List<AlertEpisode> caused =
          own.stream()
              .filter(each -> each.activeAtMillis() >= faultMillis)
              .filter(each -> !outcome.audit().isSpurious(each))
              .toList();
      List<AlertDelivery> ownPages =
          pages.stream().filter(each -> caused.contains(each.episode())).toList();
      OptionalLong paged =
          ownPages.stream().flatMapToLong(each -> each.notifiedMillis().stream()).min();
      OptionalLong fired =
          caused.stream().flatMapToLong(each -> each.firedAtMillis().stream()).min();
      if (paged.isPresent()) {
        String firing =
            "fired after " + Units.wholeSeconds((fired.orElseThrow() - faultMillis) / 1e3);
        return timed(rule, State.PAGED, paged.getAsLong() - faultMillis, firing);
      }
      if (fired.isPresent()) {
        return timed(rule, State.FIRED, fired.getAsLong() - faultMillis, whyNoPage(ownPages));
      }
      Optional<String> untested = outcome.audit().untested(rule);
      if (untested.isPresent()) {
        return new Result(rule.name(), State.UNTESTED.label(), null, untested.get());
      }
      if (own.stream().anyMatch(each -> each.firedAtMillis().isPresent())) {
        String reason = "active before the first fault, or only because series are missing";
        return new Result(rule.name(), State.UNRELATED.label(), null, reason);
      }
      return caused.isEmpty()
          ? symptom
              .untested(rule)
              .map(reason -> new Result(rule.name(), State.UNTESTED.label(), null, reason))
              .orElse(new Result(rule.name(), State.SILENT.label(), null, ""))
          : timed(
              rule,
              State.PENDING,
              caused.get(0).activeAtMillis() - faultMillis,
              caused.stream().anyMatch(each -> each.endedAtMillis().isEmpty())
                  ? "still pending at the end of the run"
                  : "the condition cleared before its for duration");
    }

    /** Rules may share a name and differ in a label, such as the severity. */
    private static boolean belongsTo(Rule.Alerting rule, AlertEpisode episode) {
      return rule.name().equals(episode.alertName())
          && rule.labels().entrySet().stream()
              .filter(label -> label.getValue().isConstant())
              .allMatch(
                  label -> label.getValue().text().equals(episode.labels().get(label.getKey())));
    }

    private static String whyNoPage(List<AlertDelivery> pages) {
      if (pages.isEmpty()) {
        return "its severity or route does not page";
      }
      String problem = pages.get(0).problem();
      return problem.isEmpty() ? "the run ended before its notification was due" : problem;
    }

    private static Result timed(Rule rule, State state, long delayMillis, String detail) {
      return new Result(rule.name(), state.label(), delayMillis / 1e3, detail);
    }

    private static @Nullable Double firstPage(List<Result> results) {
      return results.stream()
          .filter(each -> each.state().equals(State.PAGED.label()))
          .flatMap(each -> Optional.ofNullable(each.delay()).stream())
          .min(Comparator.naturalOrder())
          .orElse(null);
    }
  }
}
