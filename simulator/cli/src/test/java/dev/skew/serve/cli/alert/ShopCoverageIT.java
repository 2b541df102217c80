package dev.skew.serve.cli.alert;

import static dev.skew.alerts.MapReports.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.MapReports;
import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.serve.cli.TuneFixture;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the map of the shop with what {@code skew run} does. The shop gets a fifth of its
 * traffic, unless {@code -Dskew.rate=20} is set.
 */
@Tag("soak")
@Tag(Soak.LONG)
class ShopCoverageIT {
  private static final String TUNE = " --system shop.yaml --routine off";

  /** The second at which a fault starts. */
  private static final int START = 420;

  /** A fault ends this many seconds before its run. */
  private static final int RECOVERY = 180;

  private static TuneFixture files;
  private static List<RuleGroup> groups;
  private static JsonNode map;

  /** By fault, the run with all rules. */
  private static final Map<String, JsonNode> RUNS = new TreeMap<>();

  @BeforeAll
  static void draw(@TempDir Path directory) throws Exception {
    files = new TuneFixture(directory);
    String shop = Files.readString(Checkout.path("scenarios/shop.yaml"));
    files.write(
        "shop.yaml",
        shop.replace(
            "open: { rate: 20/s }",
            "open: { rate: %d/s }".formatted(Integer.getInteger("skew.rate", 4))));
    files.write("all.yml", Files.readString(Checkout.path("scenarios/rules/applications.yml")));
    groups = RuleFile.read("all.yml", files.read("all.yml"), RuleFile.Dialect.DEFAULT).groups();
    map = files.json("tune all.yml" + TUNE);
    items(map.at("/map/failures")).map(each -> each.get("name").asText()).toList().parallelStream()
        .map(name -> Map.entry(name, run("all.yml", name)))
        .toList()
        .forEach(each -> RUNS.put(each.getKey(), each.getValue()));
  }

  private static JsonNode run(String rules, String fault) {
    try {
      return files.json("run shop.yaml --rules %s --fault %s".formatted(rules, fault));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  /**
   * By the name of each alert that pages during a fault, the time of its first page. The map does
   * not wait for slow rules if a fault does no damage.
   */
  private static Map<String, Double> pages(String fault) {
    JsonNode run = replay(fault);
    JsonNode failure = MapReports.failure(map, fault);
    boolean isHarmless =
        failure.at("/harm/level").asText().equals("none") && failure.get("risk").isNull();
    Map<String, Double> first = new TreeMap<>();
    double end =
        isHarmless
            ? START + failure.get("seconds").asDouble()
            : run.get("virtualSeconds").asDouble() - RECOVERY;
    items(run.get("pages"))
        .filter(each -> each.get("receiver").asText().equals("on-call"))
        .filter(
            each -> each.get("status").asText().equals("firing") && each.get("at").asDouble() < end)
        .forEach(
            page ->
                page.get("alerts")
                    .forEach(
                        alert ->
                            first.putIfAbsent(
                                alert.asText().replaceFirst(".*alertname=\"(\\w+)\".*", "$1"),
                                page.get("at").asDouble())));
    return first;
  }

  private static JsonNode replay(String fault) {
    return Objects.requireNonNull(RUNS.get(fault));
  }

  private static boolean isPaging(Rule rule) {
    return rule instanceof Rule.Alerting alert && PagingPolicy.severityOf(alert).equals("page");
  }

  static List<String> pagingAlerts() {
    return groups.stream()
        .flatMap(each -> each.rules().stream())
        .filter(ShopCoverageIT::isPaging)
        .map(Rule::name)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("pagingAlerts")
  void removingAnAlertShowsExactlyTheFailuresThatLoseTheirPage(String alert) throws IOException {
    files.write(
        alert + ".yml",
        PlainRules.text(
            groups.stream()
                .map(group -> group.only(rule -> !(isPaging(rule) && rule.name().equals(alert))))
                .toList()));
    List<String> touched =
        RUNS.keySet().stream().filter(name -> pages(name).containsKey(alert)).toList();
    assertThat(touched).isNotEmpty();

    JsonNode report =
        files.json(
            "tune "
                + alert
                + ".yml --against all.yml"
                + TUNE
                + " --faults "
                + String.join(",", touched));

    assertThat(
            items(report.at("/map/changes"))
                .filter(each -> each.get("change").asText().equals("loses-page"))
                .map(each -> each.get("name").asText()))
        .containsExactlyInAnyOrderElementsOf(
            touched.stream().filter(name -> pages(name).size() == 1).toList());
  }

  @Test
  void everyFailureDoesWhatTheMapSays() {
    assertThat(RUNS).hasSizeGreaterThan(40);
    for (JsonNode failure : map.at("/map/failures")) {
      String name = failure.get("name").asText();
      Map<String, Double> pages = pages(name);
      String response = failure.get("response").asText();

      assertThat(response)
          .as(name)
          .isIn(
              pages.isEmpty()
                  ? List.of("silent", "warns", "sometimes")
                  : List.of("pages", "sometimes"));
      if (failure.at("/harm/level").asText().equals("lasting")) {
        assertThat(
                replay(name).at("/measures/request-p99").asDouble() > 1
                    || replay(name).at("/measures/request-success").asDouble() < 0.99)
            .as(name)
            .isTrue();
      }
    }
  }
}
