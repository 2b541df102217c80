package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.training.check.CauseCheck;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.review.ScoreDocument;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An author's diagnoses and stakeholders, in a drill that is played. */
class AuthoredDrillIT {

  private static final String DRILL =
      """
      name: tickets
      duration: 1m
      topology: { nodes: [{ role: kubernetes, count: 1 }] }
      services:
        graph:
          - { name: front, endpoints: [{ name: POST /book, calls: [seats] }] }
          - { name: seats }
      kubernetes:
        objects:
          - { kind: Deployment, metadata: { name: front }, spec: { replicas: 1 } }
          - { kind: Deployment, metadata: { name: seats }, spec: { replicas: 1 } }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      timeline:
        - { id: scale, cause: zero, at: 20s, fault: chaos kube scale --object deployment/seats --replicas 0 }
      drill:
        noise: false
      """;

  private static PlayedDrill play(String keys, String script) throws Exception {
    Scenario scenario = ScenarioReader.read("a.yaml", DRILL + keys.indent(2));
    String rules =
        "groups: [{name: a, rules: [{alert: Down, expr: kube_deployment_spec_replicas == 0, labels: {severity: page}}]}]";
    return PlayedDrill.of(
        new RunRequest(scenario, 1, List.of(), OptionalLong.of(150 * SimTime.SECOND)),
        DrillScript.read("script", script, scenario),
        AlertingConfig.of(RuleFile.read("rules.yml", rules, RuleFile.Dialect.DEFAULT).groups()),
        RunListener.NONE);
  }

  @Test
  void claimsAndHintsUseTheDiagnosisButTheRepairFitsTheFault() throws Exception {
    PlayedDrill played =
        play(
            "level: 1\ndiagnoses: [{accept: dns}, {cause: zero, accept: deleted-workload}]",
            "80s claim scaled-to-zero seats\n81s claim deleted-workload seats\n82s hint\n83s hint\n84s hint\n85s hint");
    Score score = played.score();

    assertThat(score.claims().get(0).explanation())
        .contains("less exact", "claim deleted-workload seats");
    assertThat(score.faults().get(0).detection().medal()).isEqualTo(Medal.GOLD);
    assertThat(score.hints().get(1).text()).isEqualTo("fault class: deleted-workload");
    assertThat(score.hints().get(3).text()).contains("kubectl scale deployment/seats");
    assertThat(
            Components.offerDiagnosisOf(score.faults().get(0).fault(), played.request().scenario()))
        .isTrue();
  }

  @Test
  void theDiagnosisOfAFaultComesFirstAndCanBeClaimedWithoutALevel() throws Exception {
    PlayedDrill played =
        play(
            "diagnoses: [{cause: zero, accept: dns}, {fault: scale, accept: firewall}]",
            "80s claim firewall seats");

    assertThat(played.score().faults().get(0).detection().medal()).isEqualTo(Medal.GOLD);
    assertThat(
            Components.offerDiagnosisOf(
                played.monitor().faults().get(0), played.request().scenario()))
        .isFalse();
  }

  @Test
  void theCheckRequiresADiagnosisThatTraineesCanChoose() throws Exception {
    assertThat(checkAccepting("deleted-workload").results())
        .contains("the diagnosis is deleted-workload");
    assertThat(checkAccepting("firewall").failures())
        .contains(
            "claim --for does not list firewall for the faulty component; in drill.diagnoses, also accept a class that it lists, such as scaled-to-zero");
  }

  @Test
  void theCheckDoesNotBlameAnAlertThatWasPendingBeforeTheFault() throws Exception {
    String text = DRILL + "  level: 1\n";
    String rules =
        """
        groups:
          - name: a
            interval: 5s
            rules:
              - { alert: Unrelated, expr: vector(1), for: 30s, labels: { severity: warn } }
              - { alert: Down, expr: kube_deployment_spec_replicas == 0, labels: { severity: warn } }
        """;
    DrillFiles files = DrillFiles.NONE.withRules(List.of(SourceText.ofRules("rules.yml", rules)));
    CourseDrill drill = CourseDrill.of(ScenarioReader.read("a.yaml", text), text, files, "");

    assertThat(CauseCheck.of(CauseCheck.assignments(drill).get(0)).failures().get(0))
        .startsWith("no alert paged: Down fired after")
        .doesNotContain("Unrelated");
  }

  private static CauseCheck checkAccepting(String diagnosis) throws Exception {
    String text = DRILL + "level: 1\ndiagnoses: [{accept: %s}]".formatted(diagnosis).indent(2);
    CourseDrill drill =
        CourseDrill.of(ScenarioReader.read("a.yaml", text), text, DrillFiles.NONE, "");
    return CauseCheck.of(CauseCheck.assignments(drill).get(0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "level: 1\n"})
  void stakeholdersChangeNeitherTheRunNorTheMedals(String level) throws Exception {
    String claim = "80s claim scaled-to-zero seats\n90s status-update --impact none Fine";
    PlayedDrill quiet = play(level, claim);
    PlayedDrill asked =
        play(
            level + "stakeholders: [{from: Sales, text: News?, after: 5s, kind: update-request}]",
            claim);
    Score score = asked.score();

    assertThat(asked.report().traceHash()).isEqualTo(quiet.report().traceHash());
    assertThat(score.earned()).isEqualTo(quiet.score().earned());
    assertThat(score.communication().stakeholderNotes())
        .singleElement()
        .asString()
        .startsWith("Sales asked for an update at");

    assertThat(TerminalWriter.text(ScoreDocument.of(score)))
        .contains("Sales asked", "Impact stated: none. Measured: major");
    assertThat(
            ScoreReader.read(JsonText.object(json -> ScoreJson.write(json, score))).communication())
        .isEqualTo(score.communication());
  }
}
