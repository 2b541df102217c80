package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.DrillOutcomeIT.at30s;
import static dev.skew.rehearse.drill.DrillOutcomeIT.outcome;
import static dev.skew.rehearse.drill.DrillOutcomeIT.play;
import static dev.skew.rehearse.drill.DrillOutcomeIT.scoreAfter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change by an operator in the timeline is a fault like any other. */
class ChangeAsFaultIT {
  private static final String SERVICES =
      """
      name: changes
      duration: 2m
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      services:
        graph: [{ name: web }, { name: orders }]
        edges: [{ from: web, to: orders, pool: 5 }]
      """;
  private static final String MACHINES =
      SERVICES
          + "topology: { nodes: [{ role: service, service: web }, { role: service, service: orders }, { role: client }] }\n";
  private static final String PODS =
      SERVICES
          + """
          topology: { nodes: [{ role: kubernetes }, { role: client }] }
          kubernetes:
            objects: [{ kind: Deployment, metadata: { name: web } }, { kind: Deployment, metadata: { name: orders } }]
          """;
  private static final String DRILL = "drill: { title: Errors }\n";

  @Test
  void aShortTimeoutIsScoredAsABadSetting() throws Exception {
    Score score = play(file("config-deploy.yaml"), file("config-deploy.drill")).score();

    assertThat(score.faults())
        .singleElement()
        .matches(each -> each.fault().what().equals(FaultClass.SETTING));
    assertThat(score.claims()).singleElement().matches(Score.CheckedClaim::isCorrect);
    assertThat(outcome(score).remaining()).isEmpty();
    assertThat(score.medal()).isNotEqualTo(Medal.FAIL);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSettingIsRolledOutAndCanBeRolledBack(boolean onPods) throws Exception {
    PlayedDrill drill =
        play(
            at30s(
                DRILL + (onPods ? PODS : MACHINES),
                "chaos service timeout --edge web:orders --to 1ms"),
            """
            60s kubectl rollout history deploy/web --revision 2
            61s claim bad-setting web
            62s kubectl rollout undo deploy/web
            """);

    assertThat(drill.answers().get(0).answer().text()).containsPattern("ORDERS_TIMEOUT:\\s+1ms");
    assertThat(drill.score().medal()).isEqualTo(Medal.GOLD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pool --edge web:orders --size 1 --wait 1s | configure --service web --set ORDERS_POOL_SIZE=1 && chaos service configure --service web --set ORDERS_POOL_WAIT=1s
          retries --count 9 --duration 1m           | configure --service web --set ORDERS_RETRIES=9 --duration 1m
          admit --share 50%                         | configure --service web --set ADMIT=50%
          budget --share 1% --min 7/s               | budget --share 1% --min 7/s
          """)
  void aDrillRollsOutWhatVariablesCanExpress(String change, String rolledOut) {
    assertThat(lines(at30s(DRILL + MACHINES, "chaos service " + change)))
        .containsExactly("chaos service " + rolledOut);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drill: { title: x }\ntimeline: [{ at: 9s, benign: true, fault: CHANGE }]",
        "drill: { title: x }\nmodel: 2\ntimeline: [{ at: 9s, fault: CHANGE }]",
        "timeline: [{ at: 9s, fault: CHANGE }]",
        "drill: { title: x }\ntimeline: [{ at: 9s, fault: CHANGE }, { at: 5s, fault: chaos service fail --service orders }]"
      })
  void otherChangesRunAsWritten(String rest) {
    String change = "chaos service retries --count 0";

    assertThat(lines(MACHINES + rest.replace("CHANGE", change))).contains(change);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | chaos service timeout --edge web:orders --to 1ms | bad-setting web
          false | chaos unit stop --nodes orders-0                 | crash orders-0
          true  | kubectl scale deployment/orders --replicas 0     | bad-setting orders
          true  | kubectl delete deployment orders                 | deleted-workload orders
          """)
  void anyChangeThatHurtsUsersIsAFault(boolean onPods, String change, String claim)
      throws Exception {
    Score score = scoreAfter(1, at30s(onPods ? PODS : MACHINES, change), "55s claim " + claim);

    assertThat(score.faults())
        .singleElement()
        .matches(each -> each.fault().startNanos() == 30 * SimTime.SECOND);
    assertThat(score.claims()).singleElement().matches(Score.CheckedClaim::isCorrect);
  }

  @ParameterizedTest
  @CsvSource({"2, orders, 1", "0, web, 0"})
  void anEarlierActionHidesAChangeOnlyIfItHurtUsers(int replicas, String workload, int faults)
      throws Exception {
    String scenario = at30s(PODS, "kubectl scale deployment/orders --replicas 0");
    String action = "10s kubectl scale deployment/%s --replicas %d".formatted(workload, replicas);

    assertThat(scoreAfter(1, scenario, action).faults()).hasSize(faults);
  }

  @Test
  void aFaultIsComparedWithItselfInTheUnattendedRun() throws Exception {
    String scenario =
        at30s(MACHINES.replace("2m", "5m"), "chaos unit stop --nodes orders-0")
            + """
              - { at: 50s, benign: true, fault: chaos unit start --nodes orders-0 }
              - { at: 120s, fault: chaos node crash --kind kill --nodes web-0 }
              - { at: 130s, benign: true, fault: chaos unit start --nodes web-0 }
              - { at: 220s, fault: chaos node crash --kind kill --nodes web-0 }
            """;
    String hideTheChange =
        "10s chaos unit stop --nodes web-0\n60s chaos unit start --nodes web-0\n";

    Score score = play(scenario, hideTheChange + "230s chaos unit start --nodes web-0").score();

    assertThat(score.faults())
        .extracting(each -> each.resolution().medal())
        .containsExactly(Medal.NONE, Medal.GOLD);
  }

  @ParameterizedTest
  @CsvSource({"5, scaled-to-zero, GOLD", "4, bad-setting, FAIL"})
  void scalingToZeroHasItsOwnClass(int model, String label, Medal medal) throws Exception {
    String system = "model: %d\ndrill: { level: 1, noise: false }\n%s".formatted(model, PODS);
    Score score =
        scoreAfter(
            1,
            at30s(system, "kubectl scale deployment/orders --replicas 0"),
            "55s claim scaled-to-zero orders");

    assertThat(score.faults().get(0).fault().what().label()).isEqualTo(label);
    assertThat(score.faults().get(0).detection().medal()).isEqualTo(medal);
  }

  @Test
  void aChangeThatHurtsNobodyIsNoFault() throws Exception {
    assertThat(
            scoreAfter(1, at30s(PODS, "kubectl scale deployment/orders --replicas 2"), "").faults())
        .isEmpty();
  }

  @Test
  void aLimitThatKubectlSetsIsAMistakeInTheManifest() {
    assertThat(lines(at30s(PODS, "kubectl set resources deploy/web --limits=memory=8Mi")))
        .containsExactly(
            "chaos kube break --object deployment/web --with memory-limit --amount 8Mi");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          role: service, service: redis | role: redis | write { role: service, service: redis }, and add { name: redis } to services.graph
          to: postgres                  | to: mysql   | add { role: mysql } to topology.nodes, or call postgres instead
          TIMEOUT=1ms                   | TIMEOUT=x   | invalid value
          """)
  void anErrorInAnArchitectureNamesItsRemedy(String right, String wrong, String remedy) {
    String text = file("own-architecture.yaml").replace(right, wrong);

    assertThatThrownBy(() -> ScenarioReader.read("own.yaml", text)).hasMessageContaining(remedy);
  }

  private static List<String> lines(String scenario) {
    return TestScenarios.read(scenario).timeline().stream()
        .map(each -> FaultGrammar.render(each.script()))
        .toList();
  }

  private static String file(String name) {
    return BundledText.read(ChangeAsFaultIT.class, "/application-cases/" + name);
  }
}
