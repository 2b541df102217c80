package dev.skew.rehearse.incident.fit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.ClusterDescription;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.incident.metrics.MetricsDump;
import dev.skew.rehearse.incident.metrics.SimulatedIncident;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Three etcd 3.4.23 members scraped every 5 seconds by Prometheus 2.42. {@code record.sh} next to
 * the dump made it, and logged the signals that it sent in {@code actions.txt}.
 */
class RealEtcdIncidentIT {
  private static final Analysis ANALYSIS =
      Analysis.of(MetricsDump.read("incident.json.gz", resource("incident.json.gz")));

  @Test
  void findsTheKillAndThePauseAndNothingElse() {
    List<Finding> findings = ANALYSIS.findings();

    assertThat(findings).extracting(Finding::kind).containsExactly(Kind.CRASH, Kind.PAUSE);
    assertMatches(findings.get(0), "kill", "start");
    assertMatches(findings.get(1), "stop", "continue");
    assertThat(findings.get(0).alternatives()).isEmpty();
    // Without node_exporter, an unreachable member looks the same.
    assertThat(findings.get(1).alternatives()).containsExactly(Kind.PARTITION);
  }

  @Test
  void describesTheCluster() {
    assertThat(ANALYSIS.cluster().nodes())
        .extracting(ClusterDescription.Node::version)
        .containsExactly("3.4.23", "3.4.23", "3.4.23");
    assertThat(ANALYSIS.scrapeInterval()).hasSeconds(5);
    assertThat(ANALYSIS.setup().get(0).command()).endsWith("move-leader --to etcd-0");
    assertThat(SimulatedIncident.draft(ANALYSIS, List.of()).yaml())
        .contains("rate: 12/s", "mix: { write: 100 }");
  }

  @Test
  void theScenarioExportsTheRecordedLabels() {
    TimeSeriesStore simulated =
        SimulatedIncident.run(SimulatedIncident.draft(ANALYSIS, ANALYSIS.findings()).yaml(), 1);

    assertThat(Fitter.compare(ANALYSIS, simulated))
        .filteredOn(each -> each.name().equals("up"))
        .hasSize(3)
        .allMatch(ComparedSeries::explained);
    assertThat(
            simulated.select(
                List.of(
                    LabelMatcher.equal("job", "kv-prod"), LabelMatcher.equal(Labels.NAME, "up")),
                0,
                Long.MAX_VALUE))
        .extracting(each -> each.labels().withoutName())
        .contains(Labels.of("instance", "127.0.0.1:42389", "job", "kv-prod"));
  }

  @Test
  void theFitReportsTheRoundTripTimesThatTheModelLacks() {
    Fit fit =
        Fitter.fit(ANALYSIS, found -> SimulatedIncident.draft(ANALYSIS, found).scenario(), 1, 3);

    assertMatches(fit.findings().get(0), "kill", "start");
    assertMatches(fit.findings().get(1), "stop", "continue");
    assertThat(fit.runs()).isLessThanOrEqualTo(3);
    assertThat(fit.unexplained()).isNotEmpty().allMatch(each -> each.startsWith("round trip to"));
  }

  private static void assertMatches(Finding finding, String begin, String end) {
    assertThat(ANALYSIS.cluster().nodes())
        .filteredOn(node -> finding.nodes().contains(node.name()))
        .extracting(ClusterDescription.Node::instance)
        .containsExactly(action(begin)[2]);
    assertThat(finding.start()).isCloseTo(time(begin), within(5, ChronoUnit.SECONDS));
    assertThat(finding.end()).isCloseTo(time(end), within(5, ChronoUnit.SECONDS));
  }

  private static Instant time(String action) {
    return Instant.ofEpochMilli(Math.round(1000 * Double.parseDouble(action(action)[0])));
  }

  private static String[] action(String name) {
    return new String(resource("actions.txt"), UTF_8)
        .lines()
        .map(line -> line.split(" "))
        .filter(words -> words[1].equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static byte[] resource(String name) {
    try (InputStream in =
        RealEtcdIncidentIT.class.getResourceAsStream("/incidents/real-etcd/" + name)) {
      return Objects.requireNonNull(in).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
