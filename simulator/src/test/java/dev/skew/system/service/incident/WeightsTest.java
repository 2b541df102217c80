package dev.skew.system.service.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.SimulatedIncident;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exports without noise, in which the number of requests decides what a change means. */
class WeightsTest {
  /** Each phase is a number of rows and their cells, as in {@code 3x1,2}. */
  private static String sheet(String header, int stepSeconds, String... phases) {
    StringBuilder text = new StringBuilder("Time," + header + "\n");
    long time = Sheets.START;
    for (String phase : phases) {
      String[] parts = phase.split("x", 2);
      for (int i = 0; i < Integer.parseInt(parts[0]); i++, time += stepSeconds) {
        text.append(time).append(',').append(parts[1]).append('\n');
      }
    }
    return text.toString();
  }

  private static Analysis analyze(String header, int stepSeconds, String... phases) {
    return Analysis.of(Sheets.read(sheet(header, stepSeconds, phases)));
  }

  /** Five samples of five minutes, of which the third and fourth differ. */
  private static String order(String header, String usual, String during) {
    return Sheets.order(analyze(header, 300, "2x" + usual, "2x" + during, "1x" + usual));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cart success rate (non-5xx),pay success rate (non-5xx)              | 100%,100%        | 100%,61.5%        | pay --share 38.5%
          cart error rate,pay error rate                                      | 0.1%,            | 0.1%,31%          | pay --share 31%
          cart.shop : 200 requests (mTLS),cart.shop : 503 requests (mTLS)     | 50 ops/s,0 ops/s | 30 ops/s,20 ops/s | cart --share 40%
          pay success rate                                                    | 1                | 0.8               | pay --share 20%
          pay availability                                                    | 100              | 75                | pay --share 25%
          """)
  void findsTheFailingShare(String header, String usual, String during, String expected) {
    assertThat(Sheets.commands(analyze(header, 60, "15x" + usual, "10x" + during, "15x" + usual)))
        .containsExactly("chaos service fail --service " + expected);
  }

  @Test
  void onlyMissingErrorsAreZero() {
    String header = "web requests,pay errors %,db success %";
    Analysis analysis = analyze(header, 60, "15x9,,", "10x9,31,95");
    assertThat(Sheets.order(analysis)).isEqualTo("pay");
    assertThat(analysis.assumptions()).anyMatch(each -> each.contains("errors of pay have no"));
  }

  @Test
  void countsPerSecondAreARateAtAnyScale() {
    Analysis surge = analyze("cart requests", 60, "15x950 cps", "10x4.20K cps", "15x950 cps");
    assertThat(Sheets.commands(surge)).singleElement().asString().startsWith("chaos workload");
    assertThat(surge.findings().get(0).size()).isCloseTo(4.42, within(0.01));
  }

  @Test
  void twoSlowRequestsAreNoIncident() {
    String failing = "6%,50 req/s,7%,40 req/s,";
    Analysis analysis =
        analyze(
            "web error rate,web requests,pay error rate,pay requests,report latency,report requests",
            300,
            "8x0%,50 req/s,0%,40 req/s,300 ms,0.003 req/s",
            "1x" + failing + "300 ms,0.003 req/s",
            "2x" + failing + "9 s,0.003 req/s",
            "3x" + failing + "300 ms,0.003 req/s",
            "3x0%,50 req/s,0%,40 req/s,300 ms,0.003 req/s");
    assertThat(Sheets.order(analysis)).isEqualTo("pay =web");
    assertThat(Sheets.commands(analysis))
        .containsExactly("chaos service fail --service pay --share 7%");
  }

  @Test
  void theServiceThatAccountsForTheEntryBeatsALargerFactor() {
    String header = "web ms latency,web rps,pay ms latency,pay rps,mail ms latency,mail rps";
    assertThat(order(header, "100,100,50,50,10,2", "200,100,250,50,200,2")).startsWith("pay ");
  }

  @Test
  void aSmallChangeCountsIfTheEntryConfirmsIt() {
    String header = "web ms latency,web rps,pay ms latency,pay rps";
    assertThat(order(header, "100,10,200,2", "135,10,380,2")).isEqualTo("pay");
    assertThat(order(header, "100,10,200,2", "100,10,380,2")).isEmpty();
  }

  @Test
  void aFewFailuresCountOnlyIfTheEntryShowsThem() {
    String header = "web errors %,web rps,job errors %,job rps";
    assertThat(order(header, "0,2,0,0.04", "0,2,80,0.04")).isEmpty();
    assertThat(order(header, "0,2,0,0.04", "1.6,2,80,0.04")).startsWith("job");
    assertThat(order(header, "0,200,0,4", "0,200,80,4")).isEqualTo("job");
  }

  @Test
  void aPercentileNeedsRequestsAboveIt() {
    assertThat(order("web p99 ms,web rps", "100,0.3", "900,0.3")).isEmpty();
    assertThat(order("web p99 ms,web rps", "100,30", "900,30")).isEqualTo("web");
  }

  @Test
  void oneSampleCanBeTheNormalPeriodOfAShortSeries() {
    assertThat(Sheets.order(analyze("web errors %", 300, "1x0", "3x20", "1x0"))).isEqualTo("web");
  }

  @Test
  void trafficBetweenServicesIsNoIncident() {
    Analysis analysis = analyze("web rps,mail rps", 60, "15x50,5", "10x50,0");
    assertThat(analysis.ranking().candidates()).isEmpty();
    assertThat(analysis.ranking().summary().get(0)).startsWith("Only traffic between services");
  }

  @Test
  void aRarelyCalledServiceDoesNotExplainItsCaller() {
    String shop =
        """
        name: shop
        duration: 1m
        topology: { nodes: [{ role: service, service: web }, { role: service, service: pay }] }
        services: { graph: [{ name: web }, { name: pay }], edges: [{ from: web, to: pay }] }
        """;
    String header = "web errors %,web rps,pay errors %,pay rps";
    String text = sheet(header, 60, "15x0,100,0,2", "10x30,100,40,2");
    Analysis analysis = Analysis.of(Sheets.read(text), SimulatedIncident.scenario(shop));
    assertThat(Sheets.order(analysis)).isEqualTo("web pay");
  }
}
