package dev.skew.observe.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrendTest {

  private static final List<Row> STANDUP =
      new Dashboards()
          .fromStored("standup", Map.of(), 0).panels().stream()
              .flatMap(panel -> panel.rows().stream())
              .toList();

  private static String query(String label) {
    return STANDUP.stream()
        .filter(row -> row.label().equals(label))
        .map(row -> row.figures().get(0).query())
        .findFirst()
        .orElseThrow();
  }

  private static Trend.Run run(String name, double skew, double retrySuccess, double storms) {
    return new Trend.Run(
        name,
        Map.of(query("current"), skew, query("successful"), retrySuccess, query("storms"), storms));
  }

  @Test
  void theLastRunIsRatedAndComparedWithThePreviousOne() {
    DashboardView trend =
        Trend.of(
            new Dashboards(),
            "standup",
            List.of(run("monday", 0.6, 0.5, 1), run("tuesday", 0.187, 0.95, 1)),
            7);

    Panel skew = trend.panels().get(0);
    assertThat(skew.id()).isEqualTo("clock-skew");
    assertThat(skew.columns()).containsExactly("monday", "tuesday");
    assertThat(skew.rows().get(0).figures())
        .extracting(Figure::value, Figure::severity)
        .containsExactly(tuple(0.6, Severity.NONE), tuple(0.187, Severity.WARN));
    assertThat(skew.rows().get(0).note()).isEqualTo("better");
    assertThat(skew.rows().get(1).note()).as("not known").isEmpty();
    assertThat(trend.panels().get(1).rows())
        .extracting(Row::note)
        .as("a larger fraction is better")
        .containsExactly("", "better", "unchanged");
  }

  @Test
  void figuresStoredUnderAFormerQueryAreStillShown() {
    Trend.Run old = new Trend.Run("old", Map.of("max(mysql_slave_lag_seconds)", 9.0));
    Trend.Run recent =
        new Trend.Run(
            "recent", Map.of("max(mysql_slave_lag_seconds or store_replication_lag_seconds)", 1.0));

    Row staleness =
        Trend.of(new Dashboards(), "truth-audit", List.of(old, recent), 0)
            .panels()
            .get(2)
            .rows()
            .get(0);

    assertThat(staleness.figures()).extracting(Figure::value).containsExactly(9.0, 1.0);
  }

  @Test
  void everyDailyFigureHasAUniqueQuery() {
    for (String name : Trend.DASHBOARDS) {
      List<String> queries =
          new Dashboards()
              .fromStored(name, Map.of(), 0).panels().stream()
                  .flatMap(panel -> panel.rows().stream())
                  .map(row -> row.figures().get(0).query())
                  .toList();

      assertThat(queries).isNotEmpty().doesNotHaveDuplicates().doesNotContain("");
    }
  }
}
