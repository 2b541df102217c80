package dev.skew.system.etcd;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static dev.skew.rehearse.simulation.TestScenarios.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Detection and removal of a Byzantine member that votes twice in a term. */
class DoubleVoteTest {

  private static final String DOUBLE_VOTE =
      "chaos node lie --what vote --probability 1 --nodes etcd-1";

  @Test
  void onlyTheByzantineMemberIsAccusedAndRemoved() {
    Report report = run(4, "voteEvidence: true");

    assertThat(report.verdict()).isEqualTo(Report.Verdict.PASSED);
    assertThat(texts(report))
        .anyMatch(
            text ->
                text.matches("etcd-1 voted for etcd-. in term \\d+ after already voting for .*"))
        .anyMatch(text -> text.matches("etcd-. accused etcd-1 of voting twice in term \\d+, .*"))
        .contains(
            "etcd-1 removed from the cluster for voting twice",
            "etcd-1 exited: the member has been permanently removed from the cluster")
        .noneMatch(text -> text.matches("etcd-. accused etcd-[023] .*"));
    assertThat(measured(report, "leaders-at-once")).isEqualTo(1);
  }

  @Test
  void doubleVotesAreUndetectedByDefaultAsInEtcd() {
    Report report = run(4, "preVote: false");

    assertThat(texts(report))
        .anyMatch(text -> text.startsWith("etcd-1 voted for"))
        .noneMatch(text -> text.contains("accused"))
        .noneMatch(text -> text.contains("removed from the cluster for voting twice"));
  }

  /** With an odd number of members, two majorities can overlap in only the Byzantine member. */
  @Test
  void checkersDetectTwoLeadersInOneTermAfterADoubleVote() {
    List<Report> reports =
        LongStream.rangeClosed(1, 8).mapToObj(seed -> run(seed, 3, "preVote: false")).toList();

    assertThat(reports)
        .anySatisfy(
            report -> {
              assertThat(report.verdict()).isEqualTo(Report.Verdict.FAILED);
              assertThat(texts(report))
                  .anyMatch(text -> text.startsWith("one-leader-per-term violated:"));
            });
  }

  private static Report run(int members, String consensus) {
    return run(1, members, consensus);
  }

  private static Report run(long seed, int members, String consensus) {
    String scenario =
        """
        name: double-vote
        duration: 90s
        topology:
          nodes:
            - { role: etcd, count: %d }
        consensus: { %s }
        links:
          default: { latency: { mean: 150ms, jitter: 20ms } }
        timeline:
          - at: 8s
            every: 8s
            until: 80s
            fault: chaos node crash --kind kill --nodes leader --duration 500ms
        """
            .formatted(members, consensus);
    return simulate(seed, scenario, at(5, DOUBLE_VOTE));
  }
}
