package dev.skew.rehearse.incident.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Series;
import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Analyzes one incident, varied in the ways that real data differs from a run's export. */
class AnalysisIT {
  private static final String ETCD =
      SimulatedIncident.export(
          SimulatedIncident.cluster("etcd", 3, 10)
              + """
              duration: 330s
              links: { default: { latency: 4ms } }
              timeline:
                - { at: 60s, for: 40s, fault: chaos node crash --kind kill --nodes etcd-2 }
                - { at: 150s, for: 50s, fault: chaos network partition --nodes etcd-0 }
                - { at: 240s, for: 45s, fault: chaos time jump --by -20s --nodes etcd-1 }
              """,
          1);

  private static final List<String> SUMMARIES =
      List.of("crash of etcd-2", "partition of etcd-0", "clock step (-20s) on etcd-1");

  @Test
  void reportsCausesAndNotTheirConsequences() {
    Analysis analysis = SimulatedIncident.analyze(ETCD);

    assertThat(analysis.findings()).extracting(Finding::summary).isEqualTo(SUMMARIES);
    assertThat(SimulatedIncident.draft(analysis, List.of()).yaml())
        .contains("links:\n  default: { latency: 4ms }");
  }

  @Test
  void aMeasuredLatencyTakesPrecedenceOverAnotherSystemsEstimate() {
    String yaml =
        """
        name: incident
        duration: 90s
        topology: { nodes: [{ role: etcd, count: 3 }, { role: store, count: 3 }, { role: client }] }
        links: { default: { latency: 4ms } }
        workloads: [{ name: load, target: store, open: { rate: 2/s }, mix: { quorum: 1 } }]
        """;
    Analysis analysis = SimulatedIncident.analyze(SimulatedIncident.export(yaml, 1));

    assertThat(SimulatedIncident.draft(analysis, List.of()).yaml())
        .contains("default: { latency: 4ms } # half of the round-trip", "consensus:", "store:")
        .doesNotContain("coordinator latency");
  }

  @Test
  void keepsForeignLabelsInAValidProfile() {
    String dump =
        ETCD.replaceAll(
                "instance=\"etcd-(\\d):2379\"",
                "instance=\"10.0.0.$1:2381\",pod=\"kv-$1\",team=\"a: '\\${node}\"")
            .replaceAll("instance=\"etcd-(\\d):9100\"", "instance=\"10.0.0.$1:9100\"")
            .replace("job=\"etcd\"", "job=\"kube-etcd\"");
    Analysis analysis = SimulatedIncident.analyze(dump);

    assertThat(analysis.findings()).extracting(Finding::summary).isEqualTo(SUMMARIES);
    assertThat(SimulatedIncident.export(SimulatedIncident.draft(analysis, List.of()).yaml(), 1))
        .contains(
            "up{instance=\"10.0.0.2:2381\",job=\"kube-etcd\",pod=\"kv-2\",region=\"local\",team=\"a: '${node}\"}");
  }

  @Test
  void worksWithoutUpPeerAndHostMetrics() {
    String dump = keep(line -> line.matches("(etcd_server_|process_).*"));

    assertThat(SimulatedIncident.analyze(dump).findings())
        .extracting(Finding::summary)
        .isEqualTo(SUMMARIES);
  }

  @Test
  void namesTheAlternativesWhenARestartCannotBeSeen() {
    Analysis analysis =
        SimulatedIncident.analyze(
            keep(line -> line.matches("(up|etcd_server_has_leader)\\{.*:2379.*")));

    assertThat(analysis.findings().get(0).alternatives())
        .contains(Kind.CRASH, Kind.PARTITION, Kind.SCRAPE_FAILURE);
    assertThat(analysis.notes()).anyMatch(each -> each.contains("slow disks cannot be found"));
  }

  @Test
  void aGapInAllSeriesIsNotAFault() {
    Analysis analysis =
        SimulatedIncident.analyze(keep(line -> seconds(line) < 135 || seconds(line) > 225));

    assertThat(analysis.findings())
        .extracting(Finding::kind)
        .containsExactly(Kind.CRASH, Kind.CLOCK_STEP);
    assertThat(analysis.notes()).anyMatch(each -> each.startsWith("No server has samples"));
  }

  @Test
  void missedScrapesThatNoPeerNoticedAreNotAFault() {
    Analysis analysis =
        SimulatedIncident.analyze(
            keep(
                line ->
                    seconds(line) < 58
                        && !(line.contains("etcd-1:2379")
                            && seconds(line) > 15
                            && seconds(line) < 30)));

    assertThat(analysis.findings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 14, 15, 20})
  void readsRangeQueriesWithAnyStep(int stepSeconds) {
    Analysis analysis = SimulatedIncident.analyze(rangeQuery(stepSeconds));

    assertThat(analysis.findings())
        .extracting(Finding::kind)
        .startsWith(Kind.CRASH, Kind.PARTITION)
        .isSubsetOf(Kind.CRASH, Kind.PARTITION, Kind.CLOCK_STEP)
        .hasSizeLessThan(4);
    assertThat(analysis.notes()).anyMatch(each -> each.contains("range query"));
  }

  @Test
  void analyzesHostsAlone() {
    Analysis analysis = SimulatedIncident.analyze(keep(line -> line.matches(".*etcd-\\d:9100.*")));

    assertThat(analysis.findings())
        .extracting(Finding::summary)
        .containsExactly("clock step (-20s) on store-1");
    assertThat(
            SimulatedIncident.export(
                SimulatedIncident.draft(analysis, analysis.findings()).yaml(), 1))
        .contains("node_time_seconds{instance=\"etcd-1:9100\"");
  }

  @Test
  void severalClustersRequireASelector() {
    String servers = keep(line -> line.contains(":2379"));
    byte[] both =
        (servers.replace("# EOF\n", "") + servers.replace("job=\"etcd\"", "job=\"events\""))
            .getBytes(UTF_8);
    RecordedMetrics metrics = MetricsDump.read("both.om", both);

    assertThatThrownBy(() -> Analysis.of(metrics))
        .hasMessageContaining("2 etcd clusters")
        .hasMessageContaining("--match");
    assertThat(Analysis.of(metrics.matching(LabelMatcher.equal("job", "events"))).cluster().nodes())
        .hasSize(3);
  }

  @Test
  void findsAFailoverAndNotTheReplicationErrorsThatPrecedeIt() {
    String yaml =
        SimulatedIncident.cluster("mysql", 3, 10)
            + """
            duration: 200s
            timeline:
              - { at: 50s, fault: chaos node crash --kind kill --nodes mysql-0 }
              - { at: 130s, fault: chaos replication promote --force --node mysql-1 }
            """;

    assertThat(SimulatedIncident.analyze(SimulatedIncident.export(yaml, 1)).findings())
        .extracting(Finding::command)
        .containsExactly(
            "chaos node crash --nodes mysql-0 --kind kill",
            "chaos replication promote --node mysql-1 --force");
  }

  @Test
  void aDelayThatBreaksConnectionsIsOneFindingThatEnds() {
    Analysis analysis = etcd("at: 100s, for: 100s", "network delay --latency 1500ms");

    assertThat(analysis.findings()).extracting(Finding::nodes).containsExactly(List.of("etcd-1"));
    assertThat(analysis.findings().get(0).duration().orElseThrow().toSeconds())
        .isBetween(60L, 150L);
  }

  @Test
  void connectionsThatHeavyLossBreaksAreNotCertainlyAPartition() {
    assertThat(etcd("at: 100s, for: 150s", "network loss --probability 50%").findings())
        .isNotEmpty()
        .allMatch(each -> each.alternatives().contains(Finding.Kind.PACKET_LOSS));
  }

  @Test
  void aDiskThatIsSlowFromTheStartIsFoundByItsRecovery() {
    assertThat(etcd("at: 1s, for: 270s", "node disk --fault slow --latency 100ms").findings())
        .extracting(Finding::summary)
        .containsExactly("slow disk (100ms) on etcd-1");
  }

  @ParameterizedTest
  @CsvSource({
    "at: 1s, node disk --fault slow --latency 100ms, Writes on etcd-1 took 100ms throughout",
    "at: 100s, node disk --fault full, A filesystem filled up on etcd-1",
    "at: 60s, time drift --rate +500ms/min, The clock of etcd-1 moved by"
  })
  void aCauseThatIsNotFittedGetsANote(String time, String fault, String note) {
    assertThat(etcd(time, fault).notes()).anyMatch(each -> each.startsWith(note));
  }

  private static Analysis etcd(String time, String fault) {
    String yaml =
        SimulatedIncident.cluster("etcd", 3, 5)
            + "duration: 330s\ntimeline: [{ %s, fault: chaos %s --nodes etcd-1 }]"
                .formatted(time, fault);
    return SimulatedIncident.analyze(SimulatedIncident.export(yaml, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"status":"error","error":"too many samples"}                  | too many samples
          {"data":{"result":[{"metric":{},"values":[[1,"1"]]}]}}         | no metric name
          {"data":{"result":[{"metric":{"__name__":"up"},"value":[]}]}}  | instant vector
          {"data":{"result":[{"metric":{"__name__":"up"},"values":[1]}]}}| expected [seconds
          {"data":{"result":[                                            | incomplete JSON
          {}                                                             | no series
          '# EOF'                                                        | no target has two scrapes
          up one                                                         | dump.om:1
          """)
  void rejectsBadInputWithTheCause(String dump, String cause) {
    assertThatThrownBy(() -> SimulatedIncident.analyze(dump))
        .isInstanceOf(MetricsException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void aCoarseSheetKeepsTheScrapeIntervalOfADump() {
    String coarse = sheet("web cpu,api cpu,db cpu", 120, second -> "1,1,1");
    String service =
        IntStream.range(0, 20)
            .mapToObj(
                i ->
                    "http_requests_total{job=\"web\"} %d %d\n"
                        .formatted(100 * i, SimulatedIncident.START.getEpochSecond() + 15L * i))
            .collect(Collectors.joining("", "", "# EOF\n"));

    for (String dump : List.of(ETCD, service)) {
      Analysis both = analyze(dump, coarse);
      assertThat(both.scrapeInterval()).hasSeconds(15);
      assertThat(both.resolution()).hasSeconds(120);
      assertThat(SimulatedIncident.draft(both, List.of()).yaml()).contains("scrape_interval: 15s");
    }
  }

  @Test
  void tooManyServicesLeaveTheServersAndTheNotesOfTheFiles() {
    String headers =
        IntStream.range(0, 101).mapToObj(i -> "shop" + i + " cpu,").collect(Collectors.joining());
    Analysis analysis =
        analyze(ETCD, sheet(headers + "weather", 120, second -> "1,".repeat(101) + "1"));

    assertThat(analysis.findings()).extracting(Finding::summary).isEqualTo(SUMMARIES);
    assertThat(analysis.notes().toString())
        .contains("Services were not analyzed", "101 services", "ignored 'weather'");
  }

  @Test
  void namesTheFaultOfAServerThatCoincidesWithAChangeOfServices() {
    Analysis analysis =
        analyze(
            ETCD, sheet("web errors %", 10, second -> second >= 150 && second < 200 ? "40" : "0"));

    assertThat(analysis.notes())
        .filteredOn(each -> each.startsWith("The services changed during"))
        .singleElement()
        .asString()
        .contains("partition of etcd-0");
  }

  @Test
  void aSheetWithoutUsableSeriesIsRefusedWithTheReasons() {
    assertThatThrownBy(() -> analyze(sheet("weather", 60, second -> "1")))
        .hasMessageContainingAll("no series has a service", "ignored 'weather'");
  }

  @Test
  void filesThatContradictEachOtherGetANote() {
    String first = sheet("web cpu,api cpu", 60, second -> "1,1");
    String other = sheet("web cpu,api cpu", 60, second -> "2,1");

    assertThat(analyze(first, other).notes().toString())
        .contains("the same series and time of web, and");
    assertThat(analyze(first, first).notes().toString()).doesNotContain("different values");
  }

  @Test
  void refusesASheetAboveTheSizeLimit() {
    assertThatThrownBy(() -> MetricsDump.read("a.csv", new byte[MetricsSheet.MAX_BYTES + 1]))
        .hasMessage("a.csv: exceeds 32 MiB; export a shorter range");
  }

  private static String sheet(String headers, int stepSeconds, IntFunction<String> cells) {
    return IntStream.iterate(0, second -> second < 330, second -> second + stepSeconds)
        .mapToObj(second -> SimulatedIncident.START.plusSeconds(second) + "," + cells.apply(second))
        .collect(Collectors.joining("\n", "time," + headers + "\n", "\n"));
  }

  private static Analysis analyze(String... texts) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    for (String text : texts) {
      files.put("file" + files.size(), text.getBytes(UTF_8));
    }
    return Analysis.of(MetricsDump.read(files, null, null));
  }

  private static String keep(Predicate<String> isKept) {
    return ETCD.lines()
        .filter(line -> !line.startsWith("#") && isKept.test(line))
        .collect(Collectors.joining("\n", "", "\n# EOF\n"));
  }

  private static double seconds(String line) {
    return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))
        - SimulatedIncident.START.getEpochSecond();
  }

  /** Each step has the latest sample, unless a later scrape failed. */
  private static String rangeQuery(int stepSeconds) {
    RecordedMetrics metrics = MetricsDump.read("dump.om", ETCD.getBytes(UTF_8));
    List<Object> result = new ArrayList<>();
    for (Series series : metrics.series().select(List.of(), 0, Long.MAX_VALUE)) {
      Curve curve = Curve.of(series, 0, Long.MAX_VALUE);
      List<Object> values = new ArrayList<>();
      for (long time = metrics.fromMillis() / 1000;
          time * 1000 <= metrics.toMillis();
          time += stepSeconds) {
        double value = curve.at(time * 1000, 14_999);
        if (!Double.isNaN(value)) {
          values.add(List.of(time, Double.toString(value)));
        }
      }
      result.add(Map.of("metric", series.labels().toMap(), "values", values));
    }
    return YamlText.json(Map.of("status", "success", "data", Map.of("result", result)));
  }
}
