package dev.skew.observe.ruletest;

import static dev.skew.kernel.text.YamlFields.entries;
import static dev.skew.kernel.text.YamlFields.items;
import static dev.skew.kernel.text.YamlFields.text;
import static dev.skew.kernel.text.YamlFields.texts;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.Numbers;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.ScriptStore;
import dev.skew.observe.ruletest.RuleTest.AlertCheck;
import dev.skew.observe.ruletest.RuleTest.ExpressionCheck;
import dev.skew.observe.ruletest.RuleTest.FiringAlert;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.TemplateFacts.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reads rule test files ({@code cmd/promtool/unittest.go}). */
final class RuleTestReader {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a rule test file", "rule_files and tests");

  private static final long MINUTE = 60_000;

  private final String file;
  private final Mode mode;
  private final PromqlEngine engine;
  private final Problems problems;

  RuleTestReader(String file, Mode mode) {
    this.file = file;
    this.mode = mode;
    this.engine = new PromqlEngine(PromqlOptions.of(mode));
    this.problems = new Problems(file);
  }

  RuleTestFile read(String text) throws BadFileException {
    YamlValue root = YamlValue.read(text, KIND, problems);
    Map<String, YamlValue> fields =
        root == null
            ? Map.of()
            : root.fields(
                "rule_files", "evaluation_interval", "group_eval_order", "fuzzy_compare", "tests");
    long interval = duration(fields, "evaluation_interval", MINUTE);
    List<RuleTest> tests = new ArrayList<>();
    items(fields, "tests").forEach(each -> tests.add(test(each, interval)));
    problems.throwIfAny();
    return new RuleTestFile(
        file,
        mode,
        texts(fields, "rule_files"),
        interval,
        texts(fields, "group_eval_order"),
        text(fields, "fuzzy_compare").equals("true"),
        tests);
  }

  private RuleTest test(YamlValue test, long evaluationMillis) {
    Map<String, YamlValue> fields =
        test.fields(
            "name",
            "interval",
            "input_series",
            "alert_rule_test",
            "promql_expr_test",
            "external_labels",
            "external_url");
    ScriptStore input = new ScriptStore();
    long interval = duration(fields, "interval", evaluationMillis);
    List<AlertCheck> alerts = new ArrayList<>();
    items(fields, "alert_rule_test").forEach(each -> alerts.add(alert(each)));
    List<ExpressionCheck> expressions = new ArrayList<>();
    items(fields, "promql_expr_test").forEach(each -> expression(each).ifPresent(expressions::add));
    // As in promtool, no query sees the samples after the last check.
    long untilMillis =
        LongStream.concat(
                    alerts.stream().mapToLong(AlertCheck::atMillis),
                    expressions.stream().mapToLong(ExpressionCheck::atMillis))
                .max()
                .orElse(0)
            + evaluationMillis;
    items(fields, "input_series").forEach(each -> series(each, interval, untilMillis, input));
    Server server =
        new Server(Labels.of(map(fields, "external_labels")), text(fields, "external_url"));
    return new RuleTest(test, text(fields, "name"), input, server, alerts, expressions);
  }

  private void series(YamlValue series, long intervalMillis, long untilMillis, ScriptStore into) {
    Map<String, YamlValue> fields = series.fields("series", "values");
    YamlValue labels = fields.get("series");
    if (labels == null) {
      series.reject("series is required, such as 'up{job=\"a\"}'");
      return;
    }
    try {
      into.load(labels.text(), text(fields, "values"), intervalMillis, mode, untilMillis);
    } catch (PromqlParseException e) {
      labels.reject(Math.max(0, e.column() - 1), "invalid series: " + e.reason());
    } catch (IllegalArgumentException e) {
      fields.getOrDefault("values", series).reject(String.valueOf(e.getMessage()));
    }
  }

  private static AlertCheck alert(YamlValue check) {
    Map<String, YamlValue> fields = check.fields("eval_time", "alertname", "exp_alerts");
    String name = text(fields, "alertname");
    if (name.isEmpty()) {
      check.reject("alertname is required (the alert to check)");
    }
    List<FiringAlert> expected = new ArrayList<>();
    for (YamlValue each : items(fields, "exp_alerts")) {
      Map<String, YamlValue> alert = each.fields("exp_labels", "exp_annotations");
      Map<String, String> labels = map(alert, "exp_labels");
      labels.put(AlertTransition.ALERT_NAME, name);
      expected.add(new FiringAlert(Labels.of(labels), map(alert, "exp_annotations")));
    }
    return new AlertCheck(check, duration(fields, "eval_time", 0), name, expected);
  }

  private Optional<ExpressionCheck> expression(YamlValue check) {
    Map<String, YamlValue> fields = check.fields("expr", "eval_time", "exp_samples");
    Map<Labels, Double> expected = new TreeMap<>();
    for (YamlValue each : items(fields, "exp_samples")) {
      Map<String, YamlValue> sample = each.fields("labels", "value");
      expected.put(labels(sample), Numbers.parseSigned(text(sample, "value")).orElse(0));
    }
    Expr expression = parse(check, fields.get("expr"));
    long at = duration(fields, "eval_time", 0);
    return Optional.ofNullable(expression)
        .map(each -> new ExpressionCheck(check, at, each, expected));
  }

  private @Nullable Expr parse(YamlValue check, @Nullable YamlValue expression) {
    if (expression == null) {
      check.reject("expr is required (a PromQL expression)");
      return null;
    }
    try {
      return engine.parse(expression.text());
    } catch (PromqlParseException e) {
      expression.reject("invalid PromQL: " + e.getMessage());
      return null;
    }
  }

  private Labels labels(Map<String, YamlValue> sample) {
    YamlValue labels = sample.get("labels");
    try {
      return labels == null ? Labels.EMPTY : ScriptStore.labels(labels.text(), mode);
    } catch (PromqlParseException e) {
      labels.reject("invalid series: " + e.reason());
      return Labels.EMPTY;
    }
  }

  private static Map<String, String> map(Map<String, YamlValue> fields, String key) {
    Map<String, String> texts = new TreeMap<>();
    entries(fields, key).forEach((name, each) -> texts.put(name, each.text()));
    return texts;
  }

  private static long duration(Map<String, YamlValue> fields, String key, long defaultValue) {
    YamlValue value = fields.get(key);
    try {
      return value == null ? defaultValue : Durations.parse(value.text());
    } catch (IllegalArgumentException e) {
      value.reject("must be a duration such as 30s or 1h30m, got " + value.text());
      return defaultValue;
    }
  }
}
