package dev.skew.system.service.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.incidents.read.TimelineFile;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.draft.ReplayKind;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.SimulatedIncident;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes and their origins in synthetic series. */
class OriginsIT {
  private static final String SHOP =
      """
      name: shop
      duration: 1m
      topology:
        nodes:
          - { role: service, service: web }
          - { role: service, service: orders }
          - { role: service, service: stock }
          - { role: client }
      services:
        graph: [{ name: web }, { name: orders }, { name: stock }]
        edges: [{ from: web, to: orders }, { from: orders, to: stock }]
      workloads: [{ name: users, target: services, open: { rate: 5/s } }]
      """;

  private static Analysis onShop(Sheets sheets) {
    return Analysis.of(Sheets.read(sheets.text(Sheets.START)), SimulatedIncident.scenario(SHOP));
  }

  @Test
  void noiseSpikesAndSlowLoadAreNoChange() {
    Analysis healthy =
        new Sheets()
            .with("web errors %", minute -> minute % 7 == 6 ? 0.4 : 0)
            .with("web latency ms", 20, 30)
            .with("web cpu", minute -> minute % 2 == 0 ? 0.2 : 0.7)
            .with("web requests", minute -> 20 + 2 * minute)
            .analyze();
    assertThat(healthy.findings()).isEmpty();
    assertThat(healthy.ranking().summary()).containsExactly("No service has a lasting change.");
  }

  @Test
  void callersInheritErrorsOnlyAlongAGraph() {
    Sheets errors = new Sheets().with("web errors %", 0, 30).with("stock errors %", 0, 30);
    assertThat(Sheets.order(errors.analyze())).matches("\\w+ =\\w+");
    assertThat(errors.analyze().ranking().summary().toString())
        .contains("cannot separate", "no call graph");
    Analysis analysis = onShop(errors);
    assertThat(Sheets.order(analysis)).isEqualTo("stock -web");
    Draft draft =
        Draft.of(new Timeline("", List.of()))
            .on("shop.yaml", SHOP)
            .withMetrics(analysis, analysis.findings());
    assertThat(draft.yaml())
        .contains("from: orders, to: stock", "chaos service fail --service stock");
  }

  @Test
  void aSmallChangeOfACalleeDoesNotExplainALargeOne() {
    Sheets sheets = new Sheets().with("web latency ms", 20, 2000).with("orders latency ms", 5, 20);
    assertThat(Sheets.order(onShop(sheets))).isEqualTo("web orders");
  }

  @Test
  void namesACalleeWithoutMetrics() {
    assertThat(onShop(new Sheets().with("orders errors %", 0, 20)).ranking().summary().toString())
        .contains("It calls stock");
  }

  @Test
  void aSilentCalleeCanBeTheOrigin() {
    Sheets sheets =
        new Sheets()
            .with("web errors %", 0, 90)
            .with("orders requests", 50, 0)
            .with("web requests", 50);
    assertThat(Sheets.order(onShop(sheets))).isEqualTo("web =orders");
  }

  @Test
  void aSurgeExplainsLoadButRetriesDoNotExplainErrors() {
    Sheets surge =
        new Sheets()
            .with("web requests", 50, 200)
            .with("orders requests", 20, 80)
            .with("orders cpu", 1, 4)
            .with("orders latency ms", 10, 900);
    for (Analysis each : List.of(surge.analyze(), onShop(surge))) {
      assertThat(Sheets.order(each)).isEqualTo("web -orders");
      assertThat(Sheets.commands(each)).singleElement().asString().startsWith("chaos workload");
    }
    Sheets retries =
        new Sheets()
            .with("web requests", 50)
            .with("orders requests", 50, 150)
            .with("orders errors %", 0, 90);
    assertThat(Sheets.commands(onShop(retries)))
        .singleElement()
        .asString()
        .contains("fail --service orders");
  }

  @Test
  void findsALeakWhereItBegins() {
    Analysis leak =
        new Sheets().with("web memory MiB", minute -> 200 + 50 * Math.max(0, minute - 6)).analyze();
    assertThat(Sheets.commands(leak)).singleElement().asString().contains("memory-leak");
    assertThat(leak.findings().get(0).start().getEpochSecond() - Sheets.START)
        .isBetween(360L, 560L);
    assertThat(SimulatedIncident.draft(leak, leak.findings()).warnings().toString())
        .contains("not fitted or compared");
  }

  @Test
  void aNormalPeriodCanBeDaysEarlier() {
    String normal =
        new Sheets()
            .with("web cpu", 1)
            .with("db cpu", 2)
            .with("db latency", 5)
            .text(Sheets.START - 300_000);
    String incident =
        new Sheets()
            .with("web cpu", 40)
            .with("db cpu", 2)
            .with("db latency", 0.01)
            .text(Sheets.START);
    Analysis both = Analysis.of(Sheets.read(incident, normal));
    assertThat(Sheets.order(both)).isEqualTo("web");
    assertThat(Duration.between(both.start(), both.end()).toMinutes()).isEqualTo(20);
    assertThat(both.assumptions().toString()).contains("start is unknown");
    assertThat(Analysis.of(Sheets.read(incident)).findings()).isEmpty();
  }

  @Test
  void theDataCanStartDuringTheIncident() {
    Analysis analysis =
        new Sheets()
            .with("web errors %", minute -> minute < 5 ? 40 : 0)
            .with("db cpu", 1)
            .analyze();
    assertThat(Sheets.commands(analysis)).singleElement().asString().contains("fail --service web");
    assertThat(analysis.findings().get(0).duration().orElseThrow().toSeconds())
        .isBetween(280L, 320L);
  }

  @Test
  void countsByStatusGiveARatio() {
    Analysis analysis =
        new Sheets().with("web requests 200", 100, 75).with("web requests 503", 0, 25).analyze();
    assertThat(analysis.findings().get(0).size()).isCloseTo(0.25, within(0.02));
  }

  @Test
  void aTimelineMergesWithTheMetrics() throws BadFileException {
    String postmortem =
        """
        # Orders outage

        ## Timeline

        - 2026-03-05 14:08 UTC Deployed orders v2.2.0, and 30% of requests to orders fail
        - 2026-03-05 14:14 UTC Rolled back, errors are back to normal
        """;
    Timeline timeline =
        TimelineReader.read(
                List.of(new TimelineFile("a.md", postmortem)),
                new TimelineReader.Options(null, null, Instant.MAX))
            .incidents()
            .get(0);
    Analysis analysis =
        new Sheets().with("orders errors %", 0, 30).with("orders requests", 20).analyze();
    Draft draft = Draft.of(timeline).withMetrics(analysis, analysis.findings());
    assertThat(draft.scenario().timeline()).hasSize(1);
    assertThat(draft.kind()).isEqualTo(ReplayKind.SYMPTOM);
    assertThat(draft.shiftActions(Duration.ofMinutes(2)).scenario().timeline())
        .isNotEqualTo(draft.scenario().timeline());
    assertThat(draft.hasActions()).isTrue();
    assertThat(SimulatedIncident.scenario(draft.drillYaml()).timeline()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web errors 500 %                 | web errors 503 %                 | 0.4
          web errors 500 %                 | web errors 5xx %                 | 0.3
          web errors 500 %                 | web errors %                     | 0.3
          web requests 500                 | web requests 5xx                 | 0.3
          "errors %{pod=web-0,code=500}"   | "errors %{pod=web-0,code=503}"   | 0.4
          "errors %{pod=web-0,code=500}"   | "errors %{pod=web-1,code=503}"   | 0.2
          """)
  void statusesAddUpOnceAndPodsAreAveraged(String ten, String thirty, double share) {
    Analysis analysis =
        new Sheets().with("web requests", 100).with(ten, 0, 10).with(thirty, 0, 30).analyze();
    assertThat(analysis.findings().get(0).size()).isCloseTo(share, within(0.02));
  }

  @Test
  void sharesOfSuccessesAddUp() {
    Analysis analysis =
        new Sheets().with("web success 200 %", 90, 10).with("web success 204 %", 10).analyze();
    assertThat(analysis.findings().get(0).size()).isCloseTo(0.8, within(0.03));
  }

  @Test
  void namesSeriesWhoseUnitsCannotBeCombined() {
    assertThat(new Sheets().with("web cpu %", 5).with("web cpu cores", 1).analyze().assumptions())
        .anyMatch(each -> each.contains("of web have different kinds of unit"));
  }
}
