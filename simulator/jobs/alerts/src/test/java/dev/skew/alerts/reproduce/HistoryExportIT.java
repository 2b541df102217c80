package dev.skew.alerts.reproduce;

import static dev.skew.alerts.reproduce.RecordedCase.INCIDENT;
import static dev.skew.alerts.reproduce.RecordedCase.level;
import static dev.skew.alerts.reproduce.RecordedCase.ofAlert;
import static dev.skew.alerts.reproduce.RecordedCase.ofRules;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.ruletest.RuleTestFile;
import dev.skew.oracle.RealTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs exported tests with the real promtool. */
class HistoryExportIT {
  private static final String RULE_FILE = "rules [1].yml";

  @TempDir Path directory;

  @BeforeAll
  static void requirePromtool() throws InterruptedException {
    RealTools.require("promtool");
  }

  @ParameterizedTest
  @CsvSource({
    "> 100, > 700",
    "> 100, > 80",
    "> 100, < 100",
    "2m, 3m",
    "2m, 1m",
    "web, api",
    "page, ticket"
  })
  void aBrokenRuleFails(String right, String wrong) throws Exception {
    RecordedCase recorded =
        ofRules("{alert: A, expr: 'x{job=\"web\"} > 100', for: 2m, labels: {severity: page}}")
            .with("x{job=\"web\"}", RecordedCase::level);
    passing(recorded);

    Files.writeString(directory.resolve(RULE_FILE), recorded.rules().replace(right, wrong));

    assertThatThrownBy(this::promtool).hasMessageContaining("got:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x > 100", "max(x) > 100"})
  void leavesOutSeriesThatMakeNoDifference(String expression) throws Exception {
    assertThat(
            passing(
                ofAlert(expression)
                    .withPods(2000)
                    .concerning("pod", expression.startsWith("max") ? "" : "7")))
        .hasSizeLessThan(2000);
  }

  @Test
  void keepsTheSeriesThatTheAlertIsComparedWith() throws Exception {
    RecordedCase recorded = ofAlert("x > 100 + scalar(avg(x))").withPods(10).concerning("pod", "7");

    assertThat(passing(recorded).lines().filter(line -> line.contains("- series:"))).hasSize(20);
  }

  @Test
  void skipsTheDayThatAnOffsetSkips() throws Exception {
    RecordedCase recorded =
        ofAlert("x > 6 * x offset 1d")
            .fromMinute(-1440)
            .with("x", minute -> level(minute) + minute * minute % 7 / 4);

    assertThat(passing(recorded)).contains(" _x14").hasSizeLessThan(1500);
  }

  @Test
  void coversRecordingRulesAndTemplates() throws Exception {
    RecordedCase recorded =
        new RecordedCase(
                """
        groups:
          - name: "z: rates"
            interval: 15s
            rules: [{record: "job:x:rate", expr: "sum by (job) (rate(x_total[2m]))"}]
          - name: alerts
            interval: 30s
            rules:
              - alert: A
                expr: job:x:rate > 2
                for: 45s
                labels: {team: "{{ $labels.job }}", "on": "yes"}
                annotations: {text: "{{ $value | printf `%.1f` }}/s\\nin {{ $externalLabels.site }}"}
        """)
            .scrapedEvery(15)
            .with("x_total{job=\"it's \\\"é\\\": #\\\\\"}", RecordedCase::total);

    assertThat(passing(recorded)).contains("series: 'x_total", "/s\\nin no", "group_eval_order");
  }

  @Test
  void startsFromTheOutputOfARecordingRuleWithManyInputs() throws Exception {
    RecordedCase recorded = ofRules("{record: all, expr: sum(x)}", "{alert: A, expr: all > 400}");

    assertThat(passing(recorded.withPods(150))).contains("series: 'all'", "does not cover them");
  }

  @Test
  void usesStoredOutputIfTheHistoryHasNoInputs() throws Exception {
    RecordedCase recorded = ofRules("{record: all, expr: sum(x)}", "{alert: A, expr: all > 400}");

    assertThat(passing(recorded.with("all", RecordedCase::level))).contains("series: 'all'");
  }

  @Test
  void doesNotExpectEveryDigitOfARate() throws Exception {
    RecordedCase recorded =
        ofRules("{alert: A, expr: 'rate(x[5m]) > 2', annotations: {text: '{{ $value }}'}}");

    assertThat(passing(recorded.with("x", RecordedCase::total)))
        .contains("Templates are not checked");
  }

  @Test
  void anotherRuleOfTheSameNameMayFire() throws Exception {
    RecordedCase recorded =
        ofRules(
            "{alert: A, expr: x > 100, for: 2m, labels: {severity: page}}",
            "{alert: A, expr: x > 50, labels: {severity: ticket}}");

    assertThat(passing(recorded.with("x", RecordedCase::level)))
        .contains("'ticket'", "severity=\"page\"");
  }

  @Test
  void keepsTheHour() throws Exception {
    RecordedCase recorded = ofAlert("x > 100 and on () hour() >= 9").with("x", RecordedCase::level);

    assertThat(passing(recorded)).contains("eval_time: 14h3m");
  }

  @Test
  void movesTimestampsWithTheClock() throws Exception {
    RecordedCase recorded =
        ofAlert("time() - last_success > 900")
            .with(
                "last_success",
                minute -> RecordedCase.millis(Math.min(INCIDENT, minute - minute % 10)) / 1000.0);

    assertThat(passing(recorded)).contains("fires at 2024-06-04T14:18:00Z");
  }

  @Test
  void marksAVanishedSeriesAsStale() throws Exception {
    RecordedCase recorded =
        ofAlert("absent(x)").with("x", minute -> minute < INCIDENT ? 0 : Double.NaN);

    assertThat(passing(recorded)).contains(" stale'");
  }

  /** The text of a file with both tests, which also pass with the semantics of Prometheus 3. */
  private String passing(RecordedCase recorded) throws Exception {
    HistoryExport.Result result = recorded.export(RULE_FILE);
    assertThat(result.omissions()).isEmpty();
    String text = result.text().orElseThrow();
    Files.writeString(directory.resolve(RULE_FILE), recorded.rules());
    Files.writeString(directory.resolve("tests.yml"), text);

    promtool();
    assertThat(
            RuleTestFile.read("tests.yml", text, Mode.V3)
                .run(recorded.groups(), List.of())
                .failures())
        .isEmpty();
    return text;
  }

  private void promtool() throws IOException, InterruptedException {
    RealTools.promtool("test", "rules", directory.resolve("tests.yml"));
  }
}
