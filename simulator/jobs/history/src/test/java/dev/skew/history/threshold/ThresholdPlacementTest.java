package dev.skew.history.threshold;

import static dev.skew.history.PressHistory.DAY;
import static dev.skew.history.PressHistory.isIn;
import static dev.skew.history.threshold.ShopCase.at;
import static dev.skew.history.threshold.ShopCase.edit;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where an edit against noise may move a threshold, and when another edit is better. */
class ThresholdPlacementTest {

  /** Whether a minute is in one of the episodes that begin at irregular times of day. */
  private static boolean isNoise(int minute, int period, int minutes) {
    return isIn(minute % period, 300, 300 + minutes);
  }

  @ParameterizedTest
  @CsvSource({"'', and", "', labels: {team: web}', and ignoring (team)"})
  void aRecordedRatioGetsAMinimumOfRequests(String labels, String operator)
      throws BadFileException {
    RuleSet rules =
        Studies.rules(
            "record: 'job:errors:ratio5m', expr: 'sum by (job) (rate(errors_total[5m])) / sum by (job) (rate(calls_total[5m]))'"
                + labels,
            "alert: A, expr: 'job:errors:ratio5m > 0.02', for: 3m");
    HistoryStudy study =
        new ShopCase()
            .counting("calls_total{job=\"shop\"}", m -> 600)
            .counting("errors_total{job=\"shop\"}", m -> isIn(m - at(6, 14), 0, 40) ? 120 : 0)
            .counting("calls_total{job=\"refunds\"}", m -> 3)
            .counting(
                "errors_total{job=\"refunds\"}", m -> isIn(m % 317, 9, 40) && m % 4 == 0 ? 1 : 0)
            .incident(at(6, 14), 40)
            .study(rules);

    assertThat(study.rules().get(0).proposals().get(0).rule().expression())
        .extracting(PromqlEngine::format)
        .asString()
        .startsWith("job:errors:ratio5m > 0.02 " + operator + " sum by (job) (rate(");
  }

  @Test
  void aSummedLabelIsLeftOutAlthoughItsNoiseIsLargerThanTheIncident() throws BadFileException {
    RuleHistory rule =
        new ShopCase()
            .with(
                "x{job=\"shop\",pool=\"export\"}",
                m ->
                    isNoise(m, 1370, 10 + m / 1370 * 37 % 80)
                        ? 6000 + 1000 * (m / 1370 * 7 % 24)
                        : 0)
            .with(
                "x{job=\"shop\",pool=\"web\"}",
                m -> isIn(m, at(5, 13), at(5, 13) + 25) ? 12000 : 100)
            .incident(at(5, 13), 25)
            .study("sum(x{job=\"shop\"}) > 5000", "2m");

    assertThat(edit(rule)).isEqualTo("sum(x{job=\"shop\", pool!=\"export\"}) > 5000 for 2m");
  }

  @Test
  void withoutARealEpisodeALargeMoveIsOnlyAnOption() throws BadFileException {
    RuleHistory rule =
        new ShopCase()
            .with(m -> isNoise(m, 1370, 40 + m / 1370 * 7 % 30) ? 2 + m / 1370 % 5 : 45)
            .incident(at(6, 22), 30, "mail")
            .budget("2/week")
            .study("x < 15", "5m");

    assertThat(edit(rule)).isEqualTo("none");
    assertThat(rule.options()).hasSizeGreaterThan(1);
    assertThat(rule.notes()).anyMatch(each -> each.contains("only an option"));
  }

  @Test
  void anExclusionIsPreferredToAThresholdForAllSeries() throws BadFileException {
    ShopCase shop = nearTheLimit();
    for (String pod : List.of("search-0", "search-1", "web-1")) {
      shop.with(pod(pod), m -> 0.6);
    }
    shop.with(pod("streams-0"), m -> isNoise(m, 3700, 500) ? 0.98 : 0.91)
        .with(pod("streams-1"), m -> isNoise(m, 3300, 400) ? 0.97 : 0.91);

    assertThat(edit(shop.study("x > 0.95", "10m")))
        .isEqualTo("x{namespace!=\"streams\"} > 0.95 for 10m");
  }

  @Test
  void aSqueezedThresholdSaysWhatItLoses() throws BadFileException {
    RuleHistory rule =
        new ShopCase()
            .with(
                m -> isIn(m, at(11, 3), at(11, 4)) ? 0.99 : (isIn(m % DAY, 600, 900) ? 0.98 : 0.6))
            .incident(at(11, 3), 60)
            .study("x > 0.95", "10m");

    assertThat(rule.proposals().get(0).caveats())
        .anyMatch(each -> each.contains("between 0.95 and 0.98"));
  }

  private static ShopCase nearTheLimit() {
    return new ShopCase()
        .with(pod("web-0"), m -> isIn(m, at(11, 3), at(11, 4)) ? 0.99 : 0.6)
        .incident(at(11, 3), 60);
  }

  private static String pod(String name) {
    return "x{job=\"shop\",namespace=\"%s\",pod=\"%s\"}"
        .formatted(name.substring(0, name.indexOf('-')), name);
  }

  @ParameterizedTest
  @CsvSource({"160, 900, x > 250, x < 80", "20, 70, x > 40, x < 32"})
  void aThresholdWithARecoveryThresholdIsVaried(
      double noise, double level, String firing, String recovery) throws BadFileException {
    String file =
        """
        apiVersion: 1
        groups:
          - name: mail
            folder: Mail
            interval: 1m
            rules:
              - uid: mail1
                title: A
                condition: C
                for: 5m
                data:
                  - {refId: A, datasourceUid: prometheus, model: {expr: x, instant: true}}
                  - refId: C
                    datasourceUid: __expr__
                    model:
                      type: threshold
                      expression: A
                      conditions:
                        - evaluator: {type: gt, params: [100]}
                          unloadEvaluator: {type: lt, params: [80]}
        """;
    HistoryStudy study =
        new ShopCase()
            .with(m -> isIn(m - at(4, 10), 0, 50) ? level : (isNoise(m, 720, 25) ? noise : 20))
            .incident(at(4, 10), 50)
            .study(
                RuleSet.of(
                    RuleFile.read("rules.yml", file, RuleFile.Dialect.DEFAULT), Routing.usual()));

    assertThat(study.rules().get(0).result().reasons()).isEmpty();
    assertThat(edit(study.rules().get(0))).startsWith(firing).contains(recovery).endsWith("for 5m");
  }
}
