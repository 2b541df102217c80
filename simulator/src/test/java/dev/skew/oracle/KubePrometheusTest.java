package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the published rules of kube-prometheus under the built-in profile. */
class KubePrometheusTest {
  private static final Path RULES = PublicRules.path("kube-prometheus");

  @Test
  void thePublishedRulesDetectADeadMachineAndAClockStep() throws Exception {
    assumeTrue(Files.isDirectory(RULES), "the rules of kube-prometheus are not in " + RULES);
    Scenario scenario =
        ScenarioReader.read(
            "s",
            """
        name: kube
        duration: 13m
        monitoring: kube-prometheus
        topology: { nodes: [{ role: etcd, count: 3 }] }
        timeline:
          - { at: 10s, fault: chaos node crash --nodes etcd-1 }
          - { at: 10s, nodes: etcd-2, fault: "date -s '+30 seconds'" }
        """);
    List<RuleGroup> groups = new ArrayList<>();
    for (String file : List.of("kubePrometheus.yaml", "nodeExporter.yaml")) {
      groups.addAll(
          RuleFile.read(
                  file, Files.readString(RULES.resolve(file)), scenario.monitoring().dialect())
              .groups());
    }
    RunRequest request = RunRequest.of(scenario, 1);
    Monitoring monitoring = new Monitoring(request, groups);

    new Simulation().run(request, monitoring);

    assertThat(monitoring.episodes())
        .map(each -> each.alertName() + " " + each.labels().get("job"))
        .contains("TargetDown kube-etcd", "TargetDown node-exporter")
        .anyMatch(each -> each.matches("NodeClock\\w+ node-exporter"));
  }
}
