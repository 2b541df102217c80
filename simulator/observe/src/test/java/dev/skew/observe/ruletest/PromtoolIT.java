package dev.skew.observe.ruletest;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleEngine;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleOutputOverlay;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.ScriptStore;
import dev.skew.oracle.RealTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the engine with {@code promtool}, if installed: the alert states after each evaluation
 * become a test that promtool must pass.
 */
class PromtoolIT {

  private static final long INTERVAL_MILLIS = 15_000;
  private static final int STEPS = 100;

  private static final String RULES =
      """
      groups:
      - name: g
        rules:
        - {record: "x:sum", expr: "sum by (job) (x)"}
        - {alert: Sum, expr: "x:sum > 3", for: 40s, keep_firing_for: 45s, labels: {team: t}}
        - {alert: Each, expr: "x > 1", labels: {v: "{{ $value }}", job: ""}}
        - {alert: Rate, expr: "rate(c_total[1m]) > 0.5", for: 15s}
        - {alert: Itself, expr: "x > 1 unless on (i) ALERTS{alertname='Itself'}", for: 15s}
        - {alert: Asks, expr: "x > 2", annotations: {a: "{{ query \\"sum(x)\\" | first | value }}"}}
        - {alert: Gone, expr: "absent(x{i='1'})", keep_firing_for: 1m}
        - {alert: Again, expr: "ALERTS{alertname='Gone'}", for: 30s}
      """;

  @TempDir Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void promtoolFindsTheSameAlertsAtEachEvaluation(long seed)
      throws IOException, InterruptedException, BadFileException {
    RealTools.require("promtool");
    Map<String, String> input = input(new Seed(seed).random());
    Files.writeString(directory.resolve("rules.yml"), RULES);
    Path tests = Files.writeString(directory.resolve("tests.yml"), tests(input));

    RealTools.promtool("test", "rules", tests);
  }

  private static Map<String, String> input(RandomSource random) {
    Map<String, String> input = new LinkedHashMap<>();
    input.put("x{job=\"a\",i=\"1\"}", values(random));
    input.put("x{job=\"a\",i=\"2\"}", values(random));
    input.put("x{job=\"b\",i=\"3\"}", values(random));
    input.put("c_total{job=\"b\"}", "0+5x20 100+10x30 0+1x50");
    return input;
  }

  private static String values(RandomSource random) {
    StringBuilder values = new StringBuilder();
    for (int count = 0; count < STEPS; ) {
      int length = 1 + random.nextInt(8);
      int kind = random.nextInt(8);
      String value = kind == 0 ? "_" : kind == 1 ? "stale" : String.valueOf(random.nextInt(5));
      values.append((value + " ").repeat(length));
      count += length;
    }
    return values.toString().strip();
  }

  /** Returns a test file that expects this engine's results at each evaluation. */
  private static String tests(Map<String, String> input) throws BadFileException {
    ScriptStore store = new ScriptStore();
    StringBuilder file = new StringBuilder("rule_files: [rules.yml]\nevaluation_interval: 15s\n");
    file.append("tests:\n- interval: 15s\n  input_series:\n");
    input.forEach(
        (series, values) -> {
          store.load(series, values, INTERVAL_MILLIS, Mode.V2);
          file.append("  - {series: '%s', values: '%s'}%n".formatted(series, values));
        });
    file.append("  alert_rule_test:\n");
    StringBuilder samples = new StringBuilder("  promql_expr_test:\n");
    RuleOutputOverlay series = new RuleOutputOverlay(store);
    PromqlEngine promql = new PromqlEngine(PromqlOptions.of(Mode.V2));
    RuleFile rules = RuleFile.read("r", RULES, new RuleFile.Dialect(Mode.V2, INTERVAL_MILLIS));
    RuleEngine engine = new RuleEngine(rules.groups(), RuleSetup.of(promql, series, series), 0);
    for (long at = 0; at < STEPS * INTERVAL_MILLIS; at += INTERVAL_MILLIS) {
      engine.evaluate(at);
      samples.append("  - {expr: ALERTS, eval_time: %dms, exp_samples: [".formatted(at));
      for (RuleStatus status : engine.statuses()) {
        if (status.rule() instanceof dev.skew.observe.alert.Rule.Alerting) {
          append(status, at, file, samples);
        }
      }
      samples.append("]}\n");
    }
    return file.append(samples).toString();
  }

  private static void append(
      RuleStatus status, long atMillis, StringBuilder alerts, StringBuilder samples) {
    alerts.append(
        "  - {eval_time: %dms, alertname: %s, exp_alerts: ["
            .formatted(atMillis, status.rule().name()));
    for (RuleStatus.Alert each : status.alerts()) {
      String state = each.state().label();
      samples.append(
          "{value: 1, labels: '%s'}, "
              .formatted(each.labels().with("__name__", "ALERTS").with("alertstate", state)));
      if (state.equals("firing")) {
        alerts.append("{exp_labels: {");
        each.labels().forEach((name, value) -> alerts.append("%s: '%s', ".formatted(name, value)));
        alerts.append("}, exp_annotations: {");
        each.annotations()
            .forEach((name, value) -> alerts.append("%s: '%s', ".formatted(name, value)));
        alerts.append("}}, ");
      }
    }
    alerts.append("]}\n");
  }
}
