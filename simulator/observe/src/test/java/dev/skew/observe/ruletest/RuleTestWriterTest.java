package dev.skew.observe.ruletest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleTestWriterTest {

  private static final long START_MILLIS = 1_793_577_600_000L;
  private static final long SCRAPE_MILLIS = 15_000;

  private final TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);

  @Test
  void scrapesLieMidwayBetweenEvaluations() throws IOException, BadFileException {
    scrape("x", 4_200, 1, 0.25, Samples.STALE);
    scrape("x{late}", 34_000, 3);
    scrape("unread", 4_200, 1, 2, 3);

    String test = test("x > 0");

    assertThat(test)
        .contains("- interval: 7s500ms\n")
        .contains("- series: 'x'\n    values: '_ 1 _ 0.25 _ stale'\n")
        .contains("- series: 'x{i=\"late\"}'\n    values: '_ _ _ _ _ 3'\n")
        .doesNotContain("unread");
  }

  @Test
  void timestampValuesShiftWithTheirScrape() throws IOException, BadFileException {
    scrape("node_time_seconds", 4_000, 1_793_577_604.25, 1_793_577_619.5);

    String test = test("node_time_seconds - timestamp(node_time_seconds) > 0.4");

    assertThat(test)
        .contains("values: '_ 7.75 _ 23'")
        .contains("# A run, for promtool test rules.")
        .contains("- eval_time: 30s\n    alertname: 'A'\n    exp_alerts:\n    - {exp_labels: {}");
  }

  @Test
  void omitsChecksOnWhichPrometheus2And3Disagree() throws IOException, BadFileException {
    scrape("x", 4_000, 1, 1, 1, 1);

    String test = test("count_over_time(x[30s:15s]) == 3");

    assertThat(test)
        .contains("# A at 45s is omitted: Prometheus 2 and 3 give different results.\n");
  }

  private void scrape(String series, long firstMillis, double... values) {
    String name = series.replace("{late}", "");
    Labels labels = Labels.of(Labels.NAME, name, "i", name.equals(series) ? "" : "late");
    for (int i = 0; i < values.length; i++) {
      store.add(labels, START_MILLIS + firstMillis + i * SCRAPE_MILLIS, values[i]);
    }
  }

  private String test(String expression) throws IOException, BadFileException {
    ScrapedRun run =
        new ScrapedRun(
            "A run",
            store,
            START_MILLIS,
            store.newestMillis().orElseThrow() + SCRAPE_MILLIS,
            SCRAPE_MILLIS);
    StringBuilder test = new StringBuilder();
    RuleTestWriter.write(run, groups(expression), List.of("rules.yml"), test);
    return test.toString();
  }

  private static List<RuleGroup> groups(String expression) throws BadFileException {
    String rules = "groups: [{name: g, interval: 15s, rules: [{alert: A, expr: '%s'}]}]";
    return RuleFile.read("r", rules.formatted(expression), RuleFile.Dialect.DEFAULT).groups();
  }
}
