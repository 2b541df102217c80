package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which clock alerts fire for which fault. Each run is healthy for its first 20 minutes. */
class TimeAlertsIT {

  @ParameterizedTest
  @CsvSource({
    "ntpd, '', ''",
    "chrony, '', ''",
    "ntpd, drift --rate +480ppm --nodes all, NodeClockSkewDetected",
    "chrony, drift --rate +480ppm --nodes all, ''",
    "ntpd, jump --by +30m --nodes all, NodeClockNotSynchronising",
    "chrony, jump --by +5m --nodes all, NodeClockNotSynchronising",
    "chrony, source --name ntp-a --state wrong --error +30s, NodeClockNotSynchronising"
  })
  void nodeMixin(String daemon, String fault, String expected) throws Exception {
    List<RuleGroup> rules = PublicRules.read("mixins/node-exporter-alerts.yaml");

    assertThat(fired(rules, daemon, fault).stream().filter(name -> name.startsWith("NodeClock")))
        .containsExactlyElementsOf(expected.isEmpty() ? List.of() : List.of(expected));
  }

  @ParameterizedTest
  @CsvSource({
    "source --name ntp-a --state wrong --error +30s, ChronyWithoutSource TimeSourceFalseticker",
    "source --name ntp-a --state unreachable, TimeSourceUnreachable",
    "ntp --state off --nodes all, ChronyDown",
    "drift --rate +50ms/min --nodes all, ChronyFrequencyHigh"
  })
  void builtInRules(String fault, String expected) throws ScenarioException {
    assertThat(String.join(" ", fired(RulePack.TIME.groups(), "chrony", fault)))
        .isEqualTo(expected);
  }

  @Test
  void builtInRulesAreSilentWhenHealthy() throws ScenarioException {
    assertThat(fired(RulePack.TIME.groups(), "chrony", "")).isEmpty();
  }

  private static List<String> fired(List<RuleGroup> rules, String daemon, String fault)
      throws ScenarioException {
    String scenario =
        """
        name: alerts
        duration: 60m
        topology: { nodes: [{ role: mysql }] }
        clocks: { default: { drift: 10ppm, ntp: { daemon: %s, maxPoll: 64s, %s } } }
        timeline: [%s]
        """
            .formatted(
                daemon,
                TimeSession.TWO,
                fault.isEmpty() ? "" : "{ at: 20m, fault: chaos time " + fault + " }");
    RunRequest request = RunRequest.of(ScenarioReader.read("alerts.yaml", scenario), 1);
    Monitoring monitoring = new Monitoring(request, rules);
    new Simulation().run(request, monitoring);
    return monitoring.episodes().stream()
        .filter(episode -> episode.firedAtMillis().isPresent())
        .map(episode -> episode.alertName())
        .distinct()
        .sorted()
        .toList();
  }
}
