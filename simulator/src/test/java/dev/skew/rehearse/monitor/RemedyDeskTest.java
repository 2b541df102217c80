package dev.skew.rehearse.monitor;

import static dev.skew.rehearse.simulation.Plays.read;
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

class RemedyDeskTest {

  /** A third of the members is cut off and does not come back by itself. */
  private static final String CUT_OFF =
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

  private static final String ACT = "chaos network heal";

  @Test
  void actFollowsItsAlert() {
    RunRequest request = RunRequest.of(read(CUT_OFF), 1);
    Monitoring monitoring = new Monitoring(request, RulePack.standard());

    Report report = new Simulation().run(request, monitoring);

    AlertHistory alerts = monitoring.alerts(Routing.usual(), report.virtualNanos());
    AlertEpisode alert =
        alerts.episodes().stream()
            .filter(each -> each.alertName().equals("MemberWithoutLeader"))
            .findFirst()
            .orElseThrow();
    long firedNanos = alerts.nanosAt(alert.firedAtMillis().orElseThrow());
    assertThat(acts(report)).containsExactly(firedNanos + 10_000_000_000L);
    assertThat(alert.endedAtMillis()).as("the member found a leader").isPresent();
  }

  @Test
  void historyIsTheSameWhoeverElseWatches() {
    RunRequest request = RunRequest.of(read(CUT_OFF), 7);

    Report alone = new Simulation().run(request, RunListener.NONE);
    Report watched = new Simulation().run(request, new Monitoring(request, RulePack.standard()));

    assertThat(watched).isEqualTo(alone);
  }

  @Test
  void nothingFollowsAnAlertThatDoesNotFire() {
    String calm = CUT_OFF.replaceAll("timeline:\n.*\n", "");

    Report report = new Simulation().run(RunRequest.of(read(calm), 1), RunListener.NONE);

    assertThat(acts(report)).isEmpty();
  }

  private static List<Long> acts(Report report) {
    return report.timeline().stream()
        .filter(entry -> entry.text().startsWith(ACT))
        .map(TimelineEntry::atNanos)
        .toList();
  }
}
