package dev.skew.rehearse.drill;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.read;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RecordedResponsesTest {

  private static final String SYSTEM =
      """
      name: hung
      start: 2025-03-05T09:59:00Z
      duration: 8m
      topology: { nodes: [{ role: mysql, count: 2 }] }
      timeline:
        - { id: disk, at: 1m, fault: chaos node disk --fault stall --nodes mysql-0 }
      """;

  private static final String PROMOTE = "chaos replication promote --force --node mysql-1";

  private static final Scenario STORY =
      read(
          SYSTEM
              + """
                - { id: page, when: { alert: MysqlCommitsStalled } }
                - { after: page, recorded: "10:04", text: We fail over., command: %s }
                - { at: 6m, role: response, command: chaos node crash --nodes mysql-0 }
              """
                  .formatted(PROMOTE));

  @Test
  void theDebriefSetsTheTraineesTimeBesideTheRecordedOne() {
    Scenario drill = Drills.request(RunRequest.of(STORY, 1)).scenario();

    assertThat(RecordedResponses.debrief(drill, 1, List.of(at(190, PROMOTE)), List.of()))
        .containsExactly(
            "Recorded response, 4m after the first fault: We fail over (`"
                + PROMOTE
                + "`). You ran such a command after 2m10s.",
            "Recorded response, 5m after the first fault: `chaos node crash --nodes mysql-0`.");
  }

  @Test
  void aCommandBeforeTheFaultIsNoResponse() {
    assertThat(RecordedResponses.debrief(STORY, 1, List.of(at(10, PROMOTE)), List.of()).get(0))
        .contains("You ran no such command");
  }

  @Test
  void onlyADatedTimelineOfSeveralCommandsWithoutRolesGetsAdvice() {
    String plain = SYSTEM + "  - { at: 5m, fault: " + PROMOTE + " }";

    assertThat(RecordedResponses.unmarked(read(plain))).isPresent();
    assertThat(RecordedResponses.unmarked(read(plain.replaceFirst("start: .*", "")))).isEmpty();
    assertThat(RecordedResponses.unmarked(read(SYSTEM))).isEmpty();
    assertThat(RecordedResponses.unmarked(STORY)).isEmpty();
  }

  @Test
  void aWeaknessIsNoFaultToDetect() {
    String weakness =
        "  - { at: 10s, role: weakness, command: chaos network delay --latency 1ms --nodes mysql-1 }";
    RunRequest request =
        new RunRequest(read(SYSTEM + weakness), 1, List.of(), OptionalLong.of(61 * SimTime.SECOND));
    DrillMonitor monitor = new DrillMonitor(request, DrillLog.EMPTY);

    new Simulation().run(request, monitor);

    assertThat(monitor.faults()).hasSize(1);
  }
}
