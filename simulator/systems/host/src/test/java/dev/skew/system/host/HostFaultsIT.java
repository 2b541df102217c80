package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The effects of host faults on a server and on its metrics. */
class HostFaultsIT {

  private static final String IS_UP = "up{job='etcd'}";
  private static final String AVAILABLE = "node_filesystem_avail_bytes{mountpoint='/'}";
  private static final String RESTARTS = "node_systemd_service_restart_total{name='etcd.service'}";

  static String scenario(String extraKeys, String... timeline) {
    return """
        name: host
        duration: 3m
        topology: { nodes: [{ role: etcd }, { role: client }] }
        workloads: [{ name: puts, target: consensus, open: { rate: 2/s }, mix: { write: 1 } }]
        """
        + extraKeys
        + "\ntimeline: ["
        + Stream.of(timeline)
            .map(
                line ->
                    line.replaceFirst(
                        "(\\w+) (.*)", "{ at: $1, fault: 'chaos $2 --nodes etcd-0' }"))
            .collect(Collectors.joining(", "))
        + "]";
  }

  private static ScrapedScenario scraped(String extraKeys, String... timeline) {
    return ScrapedScenario.of(scenario(extraKeys, timeline));
  }

  private static Report report(String scenario) {
    return new Simulation()
        .run(RunRequest.of(TestScenarios.read(scenario), 1), new RunListener() {});
  }

  private static double measure(String name, String... timeline) {
    return Objects.requireNonNull(report(scenario("", timeline)).measures().get(name))
        .doubleValue();
  }

  @Test
  void aHealthyHostAccountsForAllOfItsTimeAndMemory() {
    ScrapedScenario run = scraped("hosts: { default: { cores: 2, memory: 8GiB } }");

    assertThat(run.sum("rate(node_cpu_seconds_total[2m])", 170)).isCloseTo(2, within(0.01));
    assertThat(
            run.sum(
                "node_memory_MemFree_bytes + node_memory_Buffers_bytes + node_memory_Cached_bytes + node_memory_AnonPages_bytes + node_memory_Slab_bytes",
                170))
        .isEqualTo(8L << 30);
    assertThat(run.sum("rate(node_disk_writes_completed_total[2m])", 170)).isGreaterThan(1);
    assertThat(run.sum("rate(node_network_receive_packets_total[2m])", 170)).isBetween(1.0, 4.0);
  }

  @ParameterizedTest
  @CsvSource({
    "cpu-hog --threads 64, 10",
    "io-hog --depth 16, 10",
    "memory-leak --rate 8GiB/s --limit 15800MiB, 5"
  })
  void contentionSlowsTheServer(String fault, int factor) {
    assertThat(measure("write-p50", "5s host " + fault))
        .isGreaterThan(factor * measure("write-p50"));
  }

  @ParameterizedTest
  @CsvSource({
    "fd-leak --rate 2000000/s",
    "fd-leak --process server --rate 70000/s",
    "connection-flood --rate 300000/s",
    "log-growth --rate 100GiB/s",
    "inode-leak --rate 9000000/s"
  })
  void exhaustionFailsRequestsUntilTheFaultEnds(String fault) {
    String faulty =
        scenario(
            """
        expect:
          - { measure: write-availability, comparator: equal, value: 0%, start: 10s, end: 15s }
          - { measure: write-availability, comparator: equal, value: 100%, start: 150s, end: 170s }
        """,
            "5s host " + fault + " --duration 15s");

    assertThat(report(faulty).verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @Test
  void loadFollowsTheKernelsMovingAverage() {
    ScrapedScenario run =
        scraped("monitoring: { scrape_interval: 1s }", "10s host cpu-hog --threads 8");

    assertThat(run.sum("node_load1", 71)).isCloseTo(8 * (1 - 1 / Math.E), within(0.1));
    assertThat(run.sum("rate(node_cpu_seconds_total{mode='idle'}[30s])", 70)).isZero();
  }

  @Test
  void theOomKillerEndsTheLargestProcess() {
    ScrapedScenario run = scraped("", "10s host memory-leak --rate 300MiB/s");

    assertThat(run.sum("node_vmstat_oom_kill", 110)).isEqualTo(1);
    assertThat(run.sum("node_systemd_service_restart_total{name='metrics-agent.service'}", 110))
        .isEqualTo(1);
    assertThat(run.sum(RESTARTS, 170)).isZero();
  }

  @Test
  void theRestartDelayDoublesUntilTheLimitLeavesTheUnitFailed() {
    String looping =
        scenario(
            """
        hosts: { default: { restart: { delay: 4s, maxDelay: 10s, limit: 3 } } }
        expect:
          - { event: unit-failed, where: { restart-nanos: '4000000000' }, comparator: equal, value: 1 }
          - { event: unit-failed, where: { restart-nanos: '8000000000' }, comparator: equal, value: 1 }
          - { event: unit-failed, where: { restart-nanos: '10000000000' }, comparator: equal, value: 1 }
          - { event: oom-killed, comparator: equal, value: 4 }
          - { metric: 'node_systemd_unit_state{state="failed"}', comparator: equal, value: 1, start: 2m }
        """,
            "10s host memory-leak --process server --rate 8GiB/s");

    assertThat(report(looping).verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @Test
  void aCrashFaultHoldsAServerThatIsBackingOff() {
    ScrapedScenario run =
        scraped(
            "",
            "10s host memory-leak --process server --rate 16GiB/s --duration 3s",
            "15s node crash --kind kill --duration 90s");

    assertThat(run.sum("max_over_time(" + IS_UP + "[80s])", 100)).isZero();
    assertThat(run.sum(IS_UP, 170)).isEqualTo(1);
  }

  @Test
  void aRequestedRestartIsNotAFailure() {
    ScrapedScenario run = scraped("", "10s node restart --down 1m");

    assertThat(run.sum("node_systemd_unit_state{state='inactive'}", 60)).isEqualTo(1);
    assertThat(run.sum("max_over_time(node_systemd_unit_state{state='failed'}[3m])", 170)).isZero();
  }

  @Test
  void modelOneDoesNotRestartAServer() {
    String full = "10s node disk --fault full --duration 20s";

    assertThat(scraped("model: 1", full).sum(IS_UP, 170)).isZero();
    assertThat(scraped("", full).sum(IS_UP, 170)).isEqualTo(1);
  }

  @Test
  void aDataDiskProtectsTheServerFromAGrowingLog() {
    ScrapedScenario run =
        scraped("hosts: { default: { dataDisk: 10GiB } }", "10s host log-growth --rate 9GiB/s");

    assertThat(run.sum(AVAILABLE, 60)).isZero();
    assertThat(run.sum("node_filesystem_avail_bytes{mountpoint='/var/lib/etcd'}", 60))
        .isGreaterThan(9e9);
    assertThat(run.sum(RESTARTS, 170)).isZero();
  }

  @Test
  void aRebootResetsCountersAndLeaksButKeepsFiles() {
    ScrapedScenario run =
        scraped(
            "",
            "1s host log-growth --rate 10GiB/s --limit 50GiB",
            "1s host fd-leak --rate 1000/s",
            "100s node crash --duration 20s");

    for (String metric :
        List.of(
            "node_cpu_seconds_total",
            "node_network_transmit_bytes_total",
            "node_disk_writes_completed_total",
            "node_filefd_allocated")) {
      assertThat(run.sum(metric, 140)).as(metric).isLessThan(run.sum(metric, 99) / 2);
    }
    assertThat(run.sum(AVAILABLE, 140)).isLessThan(45e9);
  }

  @Test
  void resettingTheInterfaceEndsItsErrors() {
    ScrapedScenario run = scraped("", "1s host nic-errors --probability 20%", "90s host reset-nic");

    assertThat(run.sum("increase(node_network_receive_errs_total[1m])", 90)).isGreaterThan(10);
    assertThat(run.sum("increase(node_network_receive_errs_total[1m])", 170)).isZero();
    assertThat(run.sum("increase(node_netstat_Tcp_RetransSegs[1m])", 170)).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "log-growth --rate 10MiB | a size per s, min or h",
        "log-growth --rate 0B/s | rate must be above 0",
        "cpu-hog --threads 0 | threads must be in [1, 1024]",
        "cpu-hog --process server | applies only to memory-leak and fd-leak",
        "remove --path log | must be an absolute path",
        "nic-errors --probability 100% | chaos network partition"
      })
  void invalidCommandsExplainTheFix(String command, String message) {
    assertThatThrownBy(() -> FaultGrammar.parse("chaos host " + command + " --nodes 1"))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"10MiB/s", "1GiB/min", "1GiB/h"})
  void aRateIsWrittenAsItWasTyped(String rate) throws FaultSyntaxException {
    assertThat(
            FaultGrammar.render(
                FaultGrammar.parse("chaos host log-growth --rate " + rate + " --nodes 1")))
        .contains(rate);
  }
}
