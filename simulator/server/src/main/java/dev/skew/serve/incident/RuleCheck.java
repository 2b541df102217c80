package dev.skew.serve.incident;

import dev.skew.alerts.advice.ReplayedFaults;
import dev.skew.alerts.coverage.PresumedPages;
import dev.skew.kernel.text.Keyword;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.scenario.Replayed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.tune.rule.RuleInputs;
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
   * @param recordedDelay until the row that says that it fired; null if there is none
   */
  record Result(
      String name,
      String state,
      @Nullable Double delay,
      String detail,
      @Nullable Double recordedDelay) {}

  /**
   * Validates the request without simulating anything.
   *
   * @param pageRow the recorded first page; null to compare only with the built-in rules
   */
  static AnalysisQueue.Work prepare(
      Incident incident, Incidents.Rules rules, @Nullable Integer pageRow, long seed) {
    Scenario scenario = rules.profile().apply(incident.scenario());
    MonitoringSetup setup = rules.setup().apply(scenario);
    long faultNanos = TimelineChange.requireFault(scenario);
    Double recorded = pageRow == null ? null : delayOf(incident, pageRow, faultNanos);
    RunRequest request = RunRequest.of(scenario.withoutMeasuredExpectations(), seed);
    List<String> notes = new ArrayList<>(setup.notes().notes());
    PresumedPages.note(setup.alerting(), scenario).ifPresent(notes::add);
    if (incident.clock().isCompressed()) {
      notes.add(
          "This scenario compresses time but rules run in real time, so a rule that is silent or"
              + " pending here may have fired in the real incident");
    }
    return new AnalysisQueue.Work(
        2,
        runner -> {
          Double builtIn = firstPage(MonitoredRun.of(incident, request, runner), faultNanos);
          MonitoredRun outcome =
              MonitoredRun.of(incident.document().recorded(), request, setup.alerting(), runner);
          return new Evaluation(incident, outcome, outcome.faults(scenario), faultNanos)
              .compare(setup.alerting(), recorded, builtIn, notes);
        });
  }

  private static @Nullable Double firstPage(MonitoredRun run, long faultNanos) {
    var first = run.pagesFrom(faultNanos).stream().findFirst();
    return first.map(page -> run.secondsTo(page, faultNanos)).orElse(null);
  }

  private static double delayOf(Incident incident, int row, long faultNanos) {
    String problem = "the timeline has no row " + row;
    var page = incident.document().event(row).orElseThrow(() -> IncidentException.invalid(problem));
    return Documents.seconds(
        Documents.nanos(page.offset()) - incident.clock().offsetNanos(faultNanos));
  }

  /** The run with the user's rules. */
  private record Evaluation(
      Incident incident, MonitoredRun outcome, ReplayedFaults faults, long faultNanos) {

    RuleCheck compare(
        AlertingConfig alerting,
        @Nullable Double recorded,
        @Nullable Double builtIn,
        List<String> notes) {
      List<AlertDelivery> pages = outcome.audit().pages();
      List<Result> results = new ArrayList<>();
      for (var rule : outcome.audit().alerts()) {
        results.add(result(rule, pages));
      }
      for (SkippedRule rule : alerting.skipped()) {
        results.add(result(rule.name(), State.UNTESTED, null, rule.reason()));
      }
      results.sort(
          Comparator.<Result, State>comparing(
                  each -> State.valueOf(each.state().toUpperCase(Locale.ROOT)))
              .thenComparing(Result::delay, Comparator.nullsLast(Comparator.naturalOrder())));
      List<String> warnings = new ArrayList<>(notes);
      warnings.addAll(outcome.warnings());
      var paged = results.stream().filter(each -> each.state().equals(State.PAGED.label()));
      Double delay = paged.findFirst().map(Result::delay).orElse(null);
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
      boolean isSymptom = incident.replayed() == Replayed.SYMPTOM;
      String verdict =
          new RuleVerdict(check, isSymptom, results.size(), untested, delay, recorded, builtIn)
              .text();
      verdict += beforeImpact(" The first page comes %s before the impact.", delay);
      var names = results.stream().map(Result::name).distinct();
      String missed = String.join(", ", names.filter(this::isMissed).toList());
      if (!missed.isEmpty()) {
        verdict += " The replay does not reproduce these recorded alerts: " + missed + ".";
      }
      return new RuleCheck(
          outcome.report().seed(), verdict, check, delay, recorded, builtIn, results, warnings);
    }

    private Result result(Rule.Alerting rule, List<AlertDelivery> pages) {
      List<AlertEpisode> own =
          outcome.monitoring().episodes().stream()
              .filter(each -> outcome.audit().rulesOf(each).anyMatch(rule::equals))
              .toList();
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
      boolean isCutShort = lacksLeadUp(rule, own, faultMillis);
      if (paged.isPresent() && !isCutShort) {
        double delay = (paged.getAsLong() - faultMillis) / 1e3;
        String firing =
            "fired after " + Units.wholeSeconds((fired.orElseThrow() - faultMillis) / 1e3);
        firing += beforeImpact("; paged %s before the impact", delay);
        return result(rule.name(), State.PAGED, delay, firing);
      }
      if (fired.isPresent() && !isCutShort) {
        return result(
            rule.name(), State.FIRED, (fired.getAsLong() - faultMillis) / 1e3, whyNoPage(ownPages));
      }
      Optional<String> untested = outcome.audit().untested(rule);
      if (untested.isEmpty()
          && fired.isEmpty()
          && own.stream().anyMatch(each -> each.firedAtMillis().isPresent())) {
        String reason = "active before the first fault, or only because series are missing";
        return result(rule.name(), State.UNRELATED, null, reason);
      }
      if (untested.isEmpty() && isCutShort) {
        untested = Optional.of("it needs a longer lead-up to the impact than the replay has");
      } else if (untested.isEmpty() && caused.isEmpty()) {
        long endNanos = outcome.report().virtualNanos();
        untested = faults.whyUntested(rule, faultNanos, endNanos);
      }
      String doubt = untested.orElseGet(() -> doubt(rule));
      if (!doubt.isEmpty() || caused.isEmpty()) {
        return result(rule.name(), doubt.isEmpty() ? State.SILENT : State.UNTESTED, null, doubt);
      }
      double delay = (caused.get(0).activeAtMillis() - faultMillis) / 1e3;
      return result(rule.name(), State.PENDING, delay, whyPending(caused));
    }

    private static String whyPending(List<AlertEpisode> episodes) {
      return episodes.stream().anyMatch(each -> each.endedAtMillis().isEmpty())
          ? "still pending at the end of the run"
          : "the condition cleared before its for duration";
    }

    /** Whether a rule on the cause cannot fire by the impact, as the replay starts too late. */
    private boolean lacksLeadUp(Rule.Alerting rule, List<AlertEpisode> own, long faultMillis) {
      RuleInputs needs = new RuleInputs.Resolver(faults.run().ruleGroups()).of(rule);
      double impact = faultMillis + 1e3 * leadUp();
      // Records give whole minutes, so a symptom can be pending just before the impact.
      boolean isEarly = own.stream().anyMatch(each -> each.activeAtMillis() < impact - 60_000);
      return faultMillis + needs.forMillis() + needs.windowMillis() + needs.intervalMillis()
              > impact
          && own.stream().noneMatch(each -> each.firedAtMillis().orElse(Long.MAX_VALUE) < impact)
          && impact().isPresent()
          && (isEarly || faults.watchesSlowCause(rule));
    }

    /** Why the incident may have fired an exercised rule that the replay did not; else empty. */
    private String doubt(Rule rule) {
      Check check = Check.of(incident.document(), outcome);
      var open = incident.document().facts().stream().filter(IncidentDocument.Fact::open);
      if (isMissed(rule.name())) {
        return "the replay does not reproduce this alert";
      } else if (impact().isPresent() && open.anyMatch(each -> each.topic().equals("severity"))) {
        return "the severity of the impact is only assumed";
      }
      boolean isCompared = check.rows().stream().anyMatch(each -> each.agrees() != null);
      boolean isUnlike = check.fails() || (impact().isPresent() && !isCompared);
      return isUnlike ? "the replay does not match the record" : "";
    }

    /** Empty unless the record or the draft says that users were affected. */
    private Optional<IncidentDocument.Impact> impact() {
      return Optional.ofNullable(incident.document().impact())
          .filter(it -> !it.service().isEmpty());
    }

    /** The seconds from the first fault to the impact. */
    private double leadUp() {
      return impact().map(each -> each.start() - Documents.seconds(faultNanos)).orElse(0.0);
    }

    private String beforeImpact(String text, @Nullable Double delay) {
      double gain = delay == null ? 0 : leadUp() - delay;
      return gain < 1 ? "" : text.formatted(Units.wholeSeconds(gain));
    }

    private boolean isMissed(String alert) {
      var fired = outcome.audit().deliveries().stream().map(each -> each.episode().alertName());
      return recordedDelay(alert) != null && fired.noneMatch(alert::equals);
    }

    private @Nullable Double recordedDelay(String alert) {
      return incident.document().events().stream()
          .filter(each -> FirstPage.saysFired(each.message(), alert))
          .map(each -> delayOf(incident, each.row(), faultNanos))
          .min(Comparator.comparing(delay -> delay < 0))
          .orElse(null);
    }

    private static String whyNoPage(List<AlertDelivery> pages) {
      if (pages.isEmpty()) {
        return "its severity or route does not page";
      }
      String problem = pages.get(0).problem();
      return problem.isEmpty() ? "the run ended before its notification was due" : problem;
    }

    private Result result(String name, State state, @Nullable Double delay, String detail) {
      Double at = recordedDelay(name);
      if (at != null) {
        String when = Units.wholeSeconds(Math.abs(at)) + (at < 0 ? " before" : " after");
        detail += "; in the record, it fired " + when + " the first fault";
      }
      return new Result(name, state.label(), delay, detail.replaceFirst("^; ", ""), at);
    }
  }
}
