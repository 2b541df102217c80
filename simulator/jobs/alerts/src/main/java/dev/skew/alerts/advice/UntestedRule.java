package dev.skew.alerts.advice;

import dev.skew.alerts.advice.Tuning.RuleTuning;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.verdict.SilenceDiagnosis;
import dev.skew.kernel.text.Keyword;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.lint.Gap;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A rule that a tuning could not exercise, or could exercise only in part.
 *
 * @param unknownMetric a metric that it needs and that no simulated target exports
 */
public record UntestedRule(
    String rule, Cause cause, String reason, Optional<String> unknownMetric) {

  UntestedRule(String rule, Cause cause, String reason) {
    this(rule, cause, reason, Optional.empty());
  }

  /** Why a rule was not tested. */
  public enum Cause implements Keyword {
    NO_SERIES,
    /** It was evaluated, but one of its selectors matches nothing. */
    PARTIAL,
    TOO_LONG,
    /** It fires on the healthy system only because of the traffic and sizes that a plan assumes. */
    ASSUMED_LOAD,
    SKIPPED
  }

  /** Why no planned run can test an alert, whatever its faults; empty if one can. */
  static Optional<UntestedRule> of(String name, AdoptedAlert alert) {
    if (!alert.coverage().isTestable()) {

      return Optional.of(
          new UntestedRule(name, Cause.NO_SERIES, alert.reason(List.of()), unknownMetricOf(alert)));
    }
    return new RuleInputs.Resolver(alert.groups())
        .of(alert.rule())
        .excess()
        .map(reason -> new UntestedRule(name, Cause.TOO_LONG, reason));
  }

  /** The first metric that an alert needs and that no simulated target exports. */
  public static Optional<String> unknownMetricOf(AdoptedAlert alert) {
    return alert.coverage().gaps().stream()
        .filter(gap -> gap.cause() == Gap.Cause.UNKNOWN_METRIC)
        .flatMap(gap -> ExpressionTraits.metrics(gap.expression()).stream())
        .findFirst();
  }

  /** The untested rules of a file, in file order, followed by those that its reader skipped. */
  public static List<UntestedRule> in(RuleFile file, Tuning tuning, Optional<TuningPlan> plan) {
    List<UntestedRule> all = new ArrayList<>();
    for (RuleTuning rule : tuning.rules()) {
      if (plan.flatMap(each -> each.adoption().of(rule.rule()).missingName()).isPresent()) {
        continue; // it has a verdict: it cannot fire
      }
      plan.flatMap(each -> each.untested(rule.rule()).or(() -> tooLong(rule)))
          .or(() -> observed(rule))
          .ifPresent(all::add);
    }
    for (var each : file.skipped()) {
      String reason = "skipped at " + each.place() + ": " + each.reason();
      all.add(new UntestedRule(each.name(), Cause.SKIPPED, reason));
    }
    return all;
  }

  /**
   * Of the rules that the simulation could not test, those that the history did not test either.
   */
  public static List<UntestedRule> despiteHistory(List<UntestedRule> unsimulated, Tuning tuning) {
    Map<String, RuleTuning> studied =
        tuning.rules().stream()
            .filter(each -> each.history().isPresent())
            .collect(Collectors.toMap(RuleTuning::name, each -> each));
    List<UntestedRule> untested = new ArrayList<>();
    for (UntestedRule each : unsimulated) {
      RuleTuning rule = each.cause == Cause.SKIPPED ? null : studied.get(each.rule);
      if (rule == null) {
        untested.add(each);
      } else if (!rule.history().orElseThrow().isExercised()) {
        untested.add(new UntestedRule(each.rule, each.cause, rule.verdict().reason()));
      }
    }
    return untested;
  }

  private static Optional<UntestedRule> tooLong(RuleTuning rule) {
    return rule.silence()
        .filter(SilenceDiagnosis::isTooLong)
        .map(each -> new UntestedRule(rule.name(), Cause.TOO_LONG, each.reason()));
  }

  private static Optional<UntestedRule> observed(RuleTuning rule) {
    Optional<SilenceDiagnosis> silence =
        rule.silence().filter(each -> each.isExcluded() || !each.missing().isEmpty());
    if (silence.isPresent()) {
      return Optional.of(new UntestedRule(rule.name(), Cause.NO_SERIES, silence.get().reason()));
    }
    if (rule.verdict().credit() == RuleRuns.Credit.NONE && rule.gaps().isEmpty()) {
      return Optional.of(
          new UntestedRule(rule.name(), Cause.ASSUMED_LOAD, rule.verdict().reason()));
    }
    return rule.gaps().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new UntestedRule(
                rule.name(), Cause.PARTIAL, "in part: " + String.join("; ", rule.gaps())));
  }
}
