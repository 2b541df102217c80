package dev.skew.incidents.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.incidents.IncidentReport;
import dev.skew.incidents.Subject;
import dev.skew.incidents.TestIncidents;
import dev.skew.incidents.document.Incident;
import dev.skew.rehearse.simulation.TestScenarios;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a what-if may conclude from a replay. */
class IncidentVerdictsIT {

  private static final String TWO_TARGETS =
      """
      name: two
      duration: 2m
      topology: { nodes: [{ role: service, service: web }, { role: mysql }, { role: client }] }
      services: { graph: [{ name: web }] }
      workloads:
        - { name: users, target: services, start: 5s, open: { rate: 5/s } }
        - { name: app, target: replicas, start: 5s, open: { rate: 5/s }, mix: { write: 1 } }
      timeline:
        - { at: 20s, for: 65s, fault: chaos service %s }
      """;

  private static final String OUTAGE = TWO_TARGETS.formatted("fail --service web --share 100%");

  @Test
  void anEarlierRepairShortensTheImpact() {
    Incident incident =
        incident(
            Map.of(
                "affected",
                "web",
                "severity",
                "down",
                "start",
                "row-1",
                "end",
                "85s",
                "ending",
                "itself"));

    assertThat(verdict(incident))
        .matches(
            "Acting 40s sooner, the main period of impact would have lasted 4.s instead of 1m2.s. The record says that the responders did not end the impact.");
  }

  @Test
  void eachTargetIsComparedWithItself() {
    assertThat(
            verdict(OUTAGE + "  - { at: 20s, for: 45s, fault: chaos node crash --nodes mysql-0 }"))
        .containsPattern("on mysql would have lasted (\\w+) instead of \\1;")
        .containsPattern("on service would have lasted 2.s instead of 1m.s");
  }

  @Test
  void anImpactThatDoesNotEndHasNoLength() {
    assertThat(verdict(OUTAGE + "  - { at: 30s, fault: chaos node crash --nodes web-0 }"))
        .endsWith("would still not have ended within the run.");
    assertThat(verdict(OUTAGE.replace("65s", "100s")))
        .contains("instead of at least 1m", "(to the end of the run)");
  }

  @Test
  void aHarmlessFaultGivesNoLengths() {
    assertThat(verdict(TWO_TARGETS.formatted("slow --service web --factor 2")))
        .isEqualTo("Requests are not affected in either run.");
  }

  @Test
  void theReportGivesTheShiftAndTheNotableMeasures() {
    Incident incident = replaying(OUTAGE);

    assertThat(whatIf(incident).html())
        .contains("What if we had acted 40s sooner", "Measures that differ by at least 10%");
  }

  private static Incident replaying(String scenario) {
    Incident drafted = incident(Map.of());
    return new Incident(
        drafted.document(), drafted.clock(), TestScenarios.read(scenario), drafted.content());
  }

  private static String verdict(String scenario) {
    return verdict(replaying(scenario));
  }

  private static String verdict(Incident incident) {
    return String.valueOf(whatIf(incident).answers().whatIf().orElseThrow().verdict());
  }

  private static IncidentReport whatIf(Incident incident) {
    Shift shift = new Shift(Duration.ofSeconds(40), Optional.of(List.of("0-end")));
    return TestIncidents.run(new Subject.Existing(incident), Questions.of(shift));
  }

  /** Without answers, its record has a fault and says nothing about users. */
  private static Incident incident(Map<String, String> answers) {
    String row =
        "- 2024-03-05 14:30 UTC " + (answers.isEmpty() ? "etcd-1 crashes" : "A meeting starts");
    return TestIncidents.drafted(row, answers);
  }
}
