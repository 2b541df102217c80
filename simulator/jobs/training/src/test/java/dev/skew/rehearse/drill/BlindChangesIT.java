package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.kubectl.WorkloadOverview;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.grammar.FaultGrammar;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The deploys of other teams in a course drill, and what counts as harm among them. */
class BlindChangesIT {
  private static final String DRILL =
      """
      name: teams
      duration: 2m
      topology: { nodes: [{ role: kubernetes, count: 2 }, { role: service, service: payments }, { role: client }] }
      services:
        graph: [{ name: web }, { name: orders }, { name: payments, external: {} }]
        edges: [{ from: web, to: orders }, { from: orders, to: payments }]
      kubernetes:
        objects:
          - kind: Deployment
            metadata: { name: web }
            spec: { template: { spec: { containers: [{ readinessProbe: { tcpSocket: { port: 8080 } } }] } } }
          - { kind: Deployment, metadata: { name: orders } }
      workloads: [{ name: users, target: services, open: { rate: 2/s }, start: 5s }]
      timeline: [{ at: 70s, fault: %s }]
      drill: { level: 1 }
      """;
  private static final String RELEASE =
      "chaos service release --service orders --version v2.2.0 --fail 100%";
  private static final String PROVIDER = "chaos service fail --service payments";

  private static DrillSession at(int second, String fault, long seed) {
    Scenario scenario = TestScenarios.read(DRILL.formatted(fault));
    DrillSession drill =
        new DrillSession(
            RunRequest.of(scenario, seed),
            AlertingConfig.of(scenario.builtInRules()),
            RunListener.NONE);
    drill.advanceTo(second * SimTime.SECOND);
    return drill;
  }

  private static Harm harm(String fault, String script) throws Exception {
    PlayedDrill drill = DrillOutcomeIT.play(DRILL.formatted(fault), script);
    return drill.score().outcome().orElseThrow().harm();
  }

  @ParameterizedTest
  @ValueSource(strings = {RELEASE, PROVIDER})
  void anotherTeamDeploysBeforeTheIncident(String fault) {
    try (DrillSession drill = at(60, fault, 1)) {
      WorkloadOverview.ChangeRow latest =
          WorkloadOverview.of(drill.bastion().site().premises()).changes().get(0);

      assertThat(latest.service() + " " + latest.author() + " " + latest.age())
          .matches("web deploy-pipeline [3-5]\\ds");
    }
  }

  @Test
  void reapplyingEverythingWithdrawsThatDeploy() throws Exception {
    Harm harm = harm(RELEASE, "80s kubectl apply -f manifests/");

    assertThat(harm.unneededChanges()).containsExactly("kubectl apply changed deployment/web");
    assertThat(harm.mark().medal()).isEqualTo(Medal.SILVER);
  }

  @Test
  void readingAndReapplyingTheFaultyWorkloadIsNoHarm() throws Exception {
    Harm harm =
        harm(
            RELEASE,
            """
            75s kubectl diff -f manifests/; kubectl apply -f manifests/ --dry-run=server
            76s kubectl delete deploy web --dry-run=client; kubectl exec deploy/web -- env
            77s ssh kubernetes-0 sudo wipefs /dev/sda; ssh kubernetes-0 sudo mke2fs -n /dev/sda
            80s kubectl apply -f manifests/deployment-orders.yaml
            """);

    assertThat(harm.mark().medal()).as(harm.toString()).isEqualTo(Medal.GOLD);
  }

  @Test
  void wipingADiskIsStillHarm() throws Exception {
    assertThat(
            harm(
                    RELEASE,
                    "75s ssh kubernetes-0 sudo wipefs -a /dev/sda\n80s kubectl rollout undo deploy/orders")
                .damage())
        .hasSize(1);
  }

  @Test
  void aTicketToTheOwnerIsNoHarmAfterTheRepair() throws Exception {
    Harm harm =
        harm(
            RELEASE,
            """
            80s kubectl rollout undo deploy/orders
            85s escalate application --service orders --evidence 'v2.2.0 failed, rolled back'
            86s escalate application --service web --evidence 'errors'
            87s escalate vendor --service orders --evidence 'errors'
            """);

    assertThat(harm.wrongEscalations())
        .containsExactly("application team about web", "vendor team about orders");
  }

  @Test
  void failuresAfterATicketAreNotItsDoing() throws Exception {
    Harm harm = harm(PROVIDER, "71s escalate vendor --service payments --evidence 'errors'");

    assertThat(harm.failedRequests()).isZero();
    assertThat(harm.mark().medal()).isEqualTo(Medal.GOLD);
  }

  @Test
  void theAuditLogDescribesAManifestInsteadOfShowingIt() {
    try (DrillSession drill = at(80, RELEASE, 1)) {
      drill.type("ada", "kubectl apply -f manifests/deployment-orders.yaml");

      assertThat(drill.bastion().site().premises().log())
          .filteredOn(each -> each.line().isOfOperator())
          .extracting(each -> each.line().message() + " " + each.line().fields())
          .singleElement()
          .asString()
          .startsWith("kubectl apply changed deployment/orders ")
          .doesNotContain("apiVersion");
      assertThat(FaultGrammar.describe(drill.bastion().run().commands().get(0).line()))
          .isEqualTo("kubectl apply changed deployment/orders");
    }
  }
}
