package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each alert on hosts fires under its fault, on that host alone. */
class HostAlertsIT {

  /** One fault on each host; the last host is healthy. */
  private static final String SCENARIO =
      """
      name: hosts
      duration: %s
      topology:
        nodes: [{ role: service, service: api, count: 13 }, { role: client }]
      services: { graph: [{ name: api }] }
      hosts: { byNode: { api-8: { restart: { onFailure: false } } } }
      workloads:
        - { name: calls, target: services, open: { rate: 4/s }, mix: { read: 1 } }
      timeline:
        - { at: 1m, fault: chaos host cpu-hog --nodes api-0 }
        - { at: 1m, fault: chaos host io-hog --nodes api-1 }
        - { at: 1m, fault: chaos host memory-leak --rate 1GiB/s --limit 15850MiB --nodes api-2 }
        - { at: 1m, fault: chaos host log-growth --rate 400MiB/s --nodes api-3 }
        - { at: 1m, fault: chaos host inode-leak --rate 30000/s --nodes api-4 }
        - { at: 1m, fault: chaos host fd-leak --rate 9000/s --nodes api-5 }
        - { at: 1m, fault: chaos host connection-flood --rate 3000/s --nodes api-6 }
        - { at: 1m, fault: chaos host memory-leak --process server --rate 8GiB/s --nodes api-7 }
        - { at: 1m, fault: chaos host memory-leak --process server --rate 8GiB/s --nodes api-8 }
        - { at: 1m, fault: chaos host nic-errors --probability 30%% --nodes api-9 }
        - { at: 1m, fault: chaos host fd-leak --process server --rate 9000/s --nodes api-10 }
      """;

  @Test
  void theNodeMixinDetectsEachFaultOnItsHost() throws Exception {
    assertThat(firing("75m", PublicRules.read("mixins/node-exporter-alerts.yaml")))
        .containsExactlyInAnyOrder(
            "api-0 NodeCPUHighUsage info",
            "api-0 NodeSystemSaturation warning",
            "api-1 NodeDiskIOSaturation warning",
            "api-2 NodeMemoryHighUtilization warning",
            "api-2 NodeMemoryMajorPagesFaults warning",
            "api-3 NodeFilesystemSpaceFillingUp warning",
            "api-3 NodeFilesystemSpaceFillingUp critical",
            "api-3 NodeFilesystemAlmostOutOfSpace warning",
            "api-3 NodeFilesystemAlmostOutOfSpace critical",
            "api-4 NodeFilesystemFilesFillingUp warning",
            "api-4 NodeFilesystemFilesFillingUp critical",
            "api-4 NodeFilesystemAlmostOutOfFiles warning",
            "api-4 NodeFilesystemAlmostOutOfFiles critical",
            "api-5 NodeFileDescriptorLimit warning",
            "api-5 NodeFileDescriptorLimit critical",
            "api-6 NodeHighNumberConntrackEntriesUsed warning",
            "api-7 NodeSystemdServiceCrashlooping warning",
            "api-8 NodeSystemdServiceFailed warning",
            "api-9 NodeNetworkReceiveErrs warning",
            "api-9 NodeNetworkTransmitErrs warning");
  }

  @Test
  void theBuiltInRulesDetectEachFaultOnItsHost() {
    assertThat(firing("8m", RulePack.HOSTS.groups()))
        .containsExactlyInAnyOrder(
            "api-0 HostCpuSaturated warn",
            "api-1 HostDiskSaturated warn",
            "api-2 HostMemoryLow warn",
            "api-2 HostMemoryLow page",
            "api-3 HostDiskFilling warn",
            "api-3 HostDiskFull page",
            "api-4 HostInodesLow page",
            "api-5 HostFileDescriptorsHigh warn",
            "api-6 HostConntrackHigh warn",
            "api-7 HostOomKill warn",
            "api-7 UnitCrashLooping page",
            "api-8 HostOomKill warn",
            "api-9 HostNetworkErrors warn",
            "api-10 ProcessFileDescriptorsHigh warn");
  }

  private static List<String> firing(String duration, List<RuleGroup> rules) {
    return ScrapedScenario.of(TestScenarios.read(SCENARIO.formatted(duration)), rules)
        .monitoring()
        .episodes()
        .stream()
        .filter(each -> each.firedAtMillis().isPresent())
        .map(
            each ->
                String.join(
                    " ",
                    each.labels().get("instance").replaceFirst(":.*", ""),
                    each.alertName(),
                    each.labels().get("severity")))
        .distinct()
        .toList();
  }
}
