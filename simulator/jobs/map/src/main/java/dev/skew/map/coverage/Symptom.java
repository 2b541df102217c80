package dev.skew.map.coverage;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.BundledYaml;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.world.meter.Signal;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A sign of failure that Skew can suggest an alert for. Each system lists its symptoms in {@code
 * symptoms.yaml}, from the most general to the most specific.
 *
 * <p>An entry has the keys {@code alert}, {@code for} and {@code summary}. Its condition is either
 * PromQL in {@code expr}, or the keys of a {@link SignalCondition}.
 */
record Symptom(String alert, String forDuration, String summary, Condition condition) {
  private static final String RESOURCE = "symptoms.yaml";

  sealed interface Condition permits Expression, SignalCondition {}

  /** A condition on the metrics of an exporter, which have the same names for every team. */
  record Expression(String promql) implements Condition {}

  static List<Symptom> all() {
    return Plugins.of(Plugin.class).stream()
        .map(Plugin::getClass)
        .filter(system -> system.getResource(RESOURCE) != null)
        .flatMap(system -> readAll(BundledText.read(system, RESOURCE)).stream())
        .toList();
  }

  private static List<Symptom> readAll(String text) {
    return new BundledYaml(RESOURCE, text).readItems(Symptom::read);
  }

  private static Symptom read(YamlValue entry) {
    Map<String, YamlValue> fields =
        entry.fields("alert", "for", "summary", "expr", "signal", "test", "threshold", "by");
    Condition condition =
        fields.containsKey("expr")
            ? new Expression(entry.textAt("expr"))
            : readSignalCondition(entry);
    return new Symptom(
        entry.textAt("alert"), entry.textAt("for"), entry.textAt("summary"), condition);
  }

  private static SignalCondition readSignalCondition(YamlValue entry) {
    YamlValue threshold = entry.at("threshold");
    return new SignalCondition(
        Signal.valueOf(entry.textAt("signal").toUpperCase(Locale.ROOT)),
        SignalCondition.Test.valueOf(entry.textAt("test").toUpperCase(Locale.ROOT)),
        threshold == null ? 0 : Double.parseDouble(threshold.text()),
        Optional.ofNullable(entry.at("by")).map(YamlValue::text));
  }

  Rule.Alerting withExpression(Rule.Alerting rule, Expr expression) {
    Map<String, String> labels = new TreeMap<>();
    rule.labels().forEach((name, value) -> labels.put(name, value.text()));
    return expression.equals(rule.expression())
        ? rule
        : toRule(
            rule.name(),
            PromqlEngine.format(expression).replaceAll("\\s*\n\\s*", " ").strip(),
            labels);
  }

  /** The rule is read from YAML, so that it has the source that {@code --write} copies. */
  Rule.Alerting toRule(String name, String expression, Map<String, String> labels) {
    YamlFlow labelMap = new YamlFlow();
    labels.forEach(labelMap::put);
    YamlFlow rule =
        new YamlFlow()
            .put("alert", name)
            .put("expr", expression)
            .put("for", forDuration)
            .put("labels", labelMap)
            .put("annotations", new YamlFlow().put("summary", summary));
    String text = "groups: [{ name: symptoms, rules: [" + rule + "] }]";
    try {
      return (Rule.Alerting)
          RuleFile.read(RESOURCE, text, RuleFile.Dialect.DEFAULT).groups().get(0).rules().get(0);
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid symptom rule: " + expression, e);
    }
  }
}
