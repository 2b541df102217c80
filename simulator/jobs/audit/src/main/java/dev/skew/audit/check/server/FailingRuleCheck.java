package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.live.RuleKey;
import dev.skew.audit.trace.Trace;
import dev.skew.observe.alert.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reports the rules whose last evaluation failed, unless the files have another version. */
record FailingRuleCheck(CheckInfo info) implements ServerCheck {
  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    Map<RuleKey, String> errors = alerts.server().state().failingRules();
    List<AuditFinding> findings = new ArrayList<>();
    for (Trace trace : alerts.traces()) {
      List<Rule> rules = new ArrayList<>(alerts.records().readBy(trace.rule().expression()));
      rules.add(trace.rule());
      for (Rule rule : rules) {
        String error = errors.get(RuleKey.of(rule));
        if (error != null) {
          boolean isNeeded = alerts.neededBy(trace).contains(rule.expression());
          AuditFinding finding =
              info.at(
                      trace.alert().origin(),
                      isNeeded ? Level.ERROR : Level.WARNING,
                      "the evaluation of " + rule.name() + " fails",
                      "correct the rule")
                  .because(alerts.server().origin().says(error));
          findings.add(
              isNeeded
                  ? finding.breaking(trace.part())
                  : finding.affecting(List.of(trace.alert())));
        }
      }
    }
    return findings;
  }
}
