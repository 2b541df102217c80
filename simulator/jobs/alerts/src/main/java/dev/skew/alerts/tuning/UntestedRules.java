package dev.skew.alerts.tuning;

import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.judge.verdict.Credit;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.plan.UntestedRule;
import dev.skew.map.plan.UntestedRule.Cause;
import dev.skew.map.response.SilenceDiagnosis;
import dev.skew.observe.alert.RuleFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the rules that a finished tuning did not exercise. */
public final class UntestedRules {

  private UntestedRules() {}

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

  /** The rules that neither the simulation nor the history could test. */
  public static List<UntestedRule> despiteHistory(List<UntestedRule> unsimulated, Tuning tuning) {
    Map<String, RuleTuning> studied =
        tuning.rules().stream()
            .filter(each -> each.history().isPresent())
            .collect(Collectors.toMap(RuleTuning::name, each -> each));
    List<UntestedRule> untested = new ArrayList<>();
    for (UntestedRule each : unsimulated) {
      RuleTuning rule = each.cause() == Cause.SKIPPED ? null : studied.get(each.rule());
      if (rule == null) {
        untested.add(each);
      } else if (!rule.history().orElseThrow().isExercised()) {
        untested.add(new UntestedRule(each.rule(), each.cause(), rule.verdict().reason()));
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
    if (rule.verdict().credit() == Credit.NONE && rule.gaps().isEmpty()) {
      return Optional.of(
          new UntestedRule(rule.name(), Cause.ASSUMED_LOAD, rule.verdict().reason()));
    }
    return rule.gaps().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new UntestedRule(
                rule.name(), Cause.PARTIAL, "in part: " + String.join("; ", rule.gaps())));
  }

  /** The rules that were evaluated on data, without heartbeats. */
  public static List<RuleTuning> evaluated(List<RuleTuning> rules, List<UntestedRule> untested) {
    Set<String> excluded =
        untested.stream()
            .filter(each -> each.cause() != Cause.PARTIAL && each.cause() != Cause.SKIPPED)
            .map(UntestedRule::rule)
            .collect(Collectors.toSet());
    return rules.stream()
        .filter(rule -> !rule.isHeartbeat() && !excluded.contains(rule.name()))
        .toList();
  }
}
