package dev.skew.rehearse.monitor;

import static dev.skew.rehearse.simulation.TestScenarios.read;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

class AutoRemediatorIT {

  /** One of three members is partitioned until the network is healed. */
  private static final String PARTITIONED =
      """
      name: cut-off
      duration: 3m
      topology:
        nodes:
          - { role: etcd, count: 3 }
      timeline:
        - { at: 20s, fault: chaos network partition --nodes 1 }
      remedies:
        - { alert: MemberWithoutLeader, after: 10s, fault: chaos network heal }
      """;

  private static final String ACTION = "chaos network heal";

  @Test
  void actionRunsAfterItsAlertFires() {
    RunRequest request = RunRequest.of(read(PARTITIONED), 1);
    Monitoring monitoring = new Monitoring(request, RulePack.standard());

    Report report = new Simulation().run(request, monitoring);

    AlertHistory alerts = monitoring.alerts(Routing.usual(), report.virtualNanos());
    AlertEpisode alert =
        alerts.episodes().stream()
            .filter(each -> each.alertName().equals("MemberWithoutLeader"))
            .findFirst()
            .orElseThrow();
    long firedNanos = alerts.nanosAt(alert.firedAtMillis().orElseThrow());
    assertThat(actionTimes(report)).containsExactly(firedNanos + 10_000_000_000L);
    assertThat(alert.endedAtMillis()).as("the member found a leader").isPresent();
  }

  @Test
  void runDoesNotDependOnTheListener() {
    RunRequest request = RunRequest.of(read(PARTITIONED), 7);

    Report alone = new Simulation().run(request, RunListener.NONE);
    Report monitored = new Simulation().run(request, new Monitoring(request, RulePack.standard()));

    assertThat(monitored).isEqualTo(alone);
  }

  @Test
  void noActionRunsWithoutAnAlert() {
    String faultFree = PARTITIONED.replaceAll("timeline:\n.*\n", "");

    Report report = new Simulation().run(RunRequest.of(read(faultFree), 1), RunListener.NONE);

    assertThat(actionTimes(report)).isEmpty();
  }

  private static List<Long> actionTimes(Report report) {
    return report.timeline().stream()
        .filter(entry -> entry.text().startsWith(ACTION))
        .map(TimelineEntry::atNanos)
        .toList();
  }
}
