package dev.skew.rehearse.handbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.lint.RuleLint;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.scenario.Model;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks that the alerts page has the thresholds of the built-in rules and that the index links
 * every alert to a page. Run {@code .ci/update} to regenerate the table.
 */
class AlertsPageIT {

  private static final Path PAGE = Checkout.path("docs/operations/alerts.md");

  private static final Pattern TABLE =
      Pattern.compile("(?<=Team \\| First action \\|\\n[| -]{1,99}\\n)(?:\\|.*\\n)*");

  private static final Pattern RULES = Pattern.compile("```yaml\\n(.*?)```", Pattern.DOTALL);
  private static final Pattern THRESHOLD = Pattern.compile("([<>=]+ [\\d.]+)\\s*$");

  @Test
  void theTableHasTheThresholdsOfTheRules() throws IOException {
    String page = Files.readString(PAGE);
    String expected = TABLE.matcher(page).replaceFirst(Matcher.quoteReplacement(table()));
    ExpectedText.assertFile(PAGE, expected);
    assertThat(expected).contains("| `ClockSkewHigh` | `> 0.1`");
  }

  /** An alert has a rule for each severity. */
  private static String table() {
    Map<String, Map<String, Rule.Alerting>> alerts = new LinkedHashMap<>();
    Model.DEFAULT.rules().stream()
        .flatMap(group -> group.rules().stream())
        .filter(Rule.Alerting.class::isInstance)
        .map(Rule.Alerting.class::cast)
        .forEach(
            rule ->
                alerts
                    .computeIfAbsent(rule.name(), name -> new LinkedHashMap<>())
                    .put(label(rule, "severity"), rule));
    StringBuilder table = new StringBuilder();
    alerts.forEach(
        (name, rules) -> {
          Rule.Alerting any = rules.values().iterator().next();
          table.append(
              "| `%s` | %s | %s | %s | %s |\n"
                  .formatted(
                      name,
                      condition(rules.get("warn")),
                      condition(rules.get("page")),
                      label(any, "team"),
                      Objects.requireNonNull(any.annotations().get("remedy")).text()));
        });
    return table.toString();
  }

  private static String label(Rule.Alerting rule, String name) {
    return Objects.requireNonNull(rule.labels().get(name), name).text();
  }

  private static String condition(Rule.@Nullable Alerting rule) {
    if (rule == null) {
      return "";
    }
    String expression = PromqlEngine.format(rule.expression());
    Matcher threshold = THRESHOLD.matcher(expression);
    boolean isSimple = threshold.find() && !expression.matches("(?s).*\\band\\b.*");
    String comparison = isSimple ? "`" + threshold.group(1) + "`" : "Several conditions";
    long seconds = rule.forMillis() / 1000;
    String hold = seconds == 0 ? "" : seconds < 60 ? seconds + " s" : seconds / 60 + " min";
    return comparison + (hold.isEmpty() ? "" : " for " + hold);
  }

  @Test
  void everyAlertHasItsPage() {
    Handbook handbook = Handbook.read();

    assertThat(RulePack.alertNames(Model.DEFAULT.rules()))
        .allSatisfy(alert -> assertThat(handbook.forAlert(alert)).as(alert).isPresent());
  }

  @Test
  void starterRulesPassLint() throws IOException, BadFileException {
    Matcher rules = RULES.matcher(Files.readString(PAGE));
    List<Object> findings = new ArrayList<>();
    assertThat(rules.find()).isTrue();
    findings.addAll(
        RuleLint.findings(
            RuleFile.read("alerts.md", rules.group(1), RuleFile.Dialect.DEFAULT), 15_000));

    assertThat(findings).isEmpty();
  }
}
