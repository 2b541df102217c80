package dev.skew.observe.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleFile.Dialect;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lints the rules of tests, and verifies every suggestion on the way. */
record Linted(RuleFile file, LintContext context) {

  private static final Pattern PROSE = Pattern.compile("[a-z]+:? [^(){}\\[\\]<>=]*");

  /** Reads rules in YAML's flow style. */
  static Linted rules(String... rules) {
    return under("{}", rules);
  }

  static Linted under(String profile, String... rules) {
    String text = "groups:\n- name: g\n  rules:\n  - " + String.join("\n  - ", rules) + "\n";
    try {
      RuleFile file = RuleFile.read("rules.yml", text, new Dialect(Mode.V3, 60_000));
      return new Linted(
          file,
          profile.equals("{}")
              ? new LintContext(15_000, file.groups(), List.of())
              : ReferenceSeries.lintContext(
                  file.groups(), MonitoringProfile.read("profile.yml", profile)));
    } catch (BadFileException e) {
      throw new AssertionError(e);
    }
  }

  static String alert(String expression) {
    return "{alert: A, expr: \"" + expression.replace("\"", "\\\"") + "\"}";
  }

  /** The findings of an alert. A suggested expression must not have the same finding again. */
  static List<Finding> of(String expression) {
    List<Finding> findings = rules(alert(expression)).findings();
    for (Finding each : findings) {
      if (!PROSE.matcher(each.suggestion()).matches()) {
        assertThat(rules(alert(each.suggestion())).findings())
            .as(each.suggestion())
            .noneMatch(again -> again.check().equals(each.check()));
      }
    }
    return findings;
  }

  List<Finding> findings() {
    List<Finding> findings = RuleLint.findings(file, context);
    findings.stream()
        .map(Finding::suggestion)
        .filter(each -> !PROSE.matcher(each).matches())
        .forEach(
            each ->
                assertThat(
                        PromqlEngine.format(
                            new PromqlEngine(PromqlOptions.of(Mode.V3)).parse(each)))
                    .isEqualTo(each));
    return findings;
  }

  /** What affects the last rule, an alert. */
  List<Finding> affectingLast() {
    List<Rule> rules = file.groups().get(0).rules();
    return RuleLint.affecting((Rule.Alerting) rules.get(rules.size() - 1), context);
  }

  /** The check and the effect of each finding, or "note". */
  static String summary(List<Finding> findings) {
    return findings.stream()
        .map(each -> each.check() + " " + (each.isNote() ? "note" : each.effect()))
        .collect(Collectors.joining(", "));
  }
}
