package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.kubectl.WorkloadOverview;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.training.course.Course;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who changed what, as kubectl and the list of workloads show it. */
class ChangeHistoryTest {
  private static final String SCENARIO =
      """
      name: store
      duration: 5m
      topology: { nodes: [%s, { role: client }] }
      services: { graph: [{ name: api }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s }, start: 5s }]
      timeline: [{ at: 10s, fault: chaos service release --service api --version v2.2.0 --fail 100%% }]
      %s
      """;
  private static final String MACHINES = SCENARIO.formatted("{ role: service, service: api }", "");
  private static final String PODS =
      SCENARIO.formatted(
          "{ role: kubernetes, count: 2 }",
          """
          kubernetes:
            objects:
              - { kind: Deployment, metadata: { name: api } }
              - { kind: Secret, metadata: { name: database }, stringData: { password: example-password } }
          """);

  private static DrillSession at(int second, String text) {
    Scenario scenario = TestScenarios.read(text);
    DrillSession drill =
        new DrillSession(
            RunRequest.of(scenario, 3),
            AlertingConfig.of(scenario.builtInRules()),
            RunListener.NONE);
    drill.advanceTo(second * SimTime.SECOND);
    return drill;
  }

  private static String run(DrillSession drill, String line) {
    return drill.type("ada", line).text().replaceAll(" +", " ");
  }

  private static WorkloadOverview.Listing listing(DrillSession drill) {
    return WorkloadOverview.of(drill.bastion().site().premises());
  }

  @Test
  void diffShowsWhatApplyWouldChange() {
    try (DrillSession drill = at(5, PODS)) {
      assertThat(run(drill, "kubectl diff -f manifests/; echo $?")).isEqualTo("0\n");
      drill.advanceTo(30 * SimTime.SECOND);

      assertThat(run(drill, "kubectl diff -f manifests/; echo $?"))
          .startsWith("diff -u -N /tmp/LIVE/apps.v1.Deployment.default.api /tmp/MERGED/apps.v1.")
          .containsPattern(
              "\n@@ .* @@\n( .*\n){3}- .*image: .*api:v2.2.0\n\\+ .*image: .*api:v2.1.0\n")
          .endsWith("\n1\n");
      assertThat(run(drill, "kubectl diff -f missing.yaml; echo $?")).endsWith("\n2\n");
      assertThat(run(drill, "echo 'kind: Pod' | kubectl diff -f -; echo $?")).endsWith("\n2\n");
      assertThat(run(drill, "kubectl get deploy api -o wide")).contains("v2.2.0");
    }
  }

  @Test
  void diffMasksSecretsAndShowsNewObjects() {
    try (DrillSession drill = at(5, PODS)) {
      String diff =
          "kubectl create secret generic %s --from-literal password=new --dry-run=client -o yaml | kubectl diff -f -";

      assertThat(run(drill, diff.formatted("database")))
          .contains("- password: \"*** (before)\"\n+ password: \"*** (after)\"\n");
      assertThat(run(drill, diff.formatted("other"))).contains("@@ -0,0 +1,", "+ name: other\n");
    }
  }

  @Test
  void revisionsOfPodsNameTheirAuthorAndCause() {
    try (DrillSession drill = at(30, PODS)) {
      run(drill, "kubectl set env deploy/api LEVEL=debug; kubectl rollout restart deploy/api");

      assertThat(run(drill, "kubectl rollout history deploy/api"))
          .contains(
              """
              1 release v2.1.0 (by deploy-pipeline)
              2 release v2.2.0 (by deploy-pipeline)
              3 configuration change (by oncall)
              4 restart (by oncall)
              """);
      assertThat(run(drill, "kubectl describe deploy api"))
          .contains("kubernetes.io/change-cause: restart (by oncall)");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theListingHasPodsAndTheNewestChangeFirst(boolean hasCluster) {
    try (DrillSession drill = at(60, hasCluster ? PODS : MACHINES)) {
      assertThat(listing(drill).pods())
          .extracting(pod -> pod.service() + " " + pod.ready() + " " + pod.status())
          .containsExactly("api 1/1 Running");
      WorkloadOverview.ChangeRow release = listing(drill).changes().get(0);
      assertThat(release.revision() + " " + release.author() + " " + release.age())
          .matches("2 deploy-pipeline 5[01]s");
      assertThat(String.join("\n", release.difference()))
          .matches("-.*image: .*:v2.1.0\n\\+.*image: .*:v2.2.0");

      run(drill, "kubectl rollout undo deploy/api; sleep 5");

      assertThat(listing(drill).changes())
          .filteredOn(each -> each.service().equals("api"))
          .extracting(each -> each.revision() + " " + each.author())
          .containsExactly("3 oncall", "2 deploy-pipeline");
    }
  }

  @Test
  void everyEarlierRevisionOfTheShopHasAnAuthorAndACause() {
    Scenario shop =
        Course.standard().drills().stream()
            .filter(each -> each.name().equals("errors-in-waves"))
            .findFirst()
            .orElseThrow()
            .scenario();
    try (DrillSession drill =
        new DrillSession(
            RunRequest.of(shop, 1), AlertingConfig.of(shop.builtInRules()), RunListener.NONE)) {
      assertThat(listing(drill).changes())
          .filteredOn(each -> each.service().equals("stock"))
          .hasSizeGreaterThan(1)
          .allMatch(
              each ->
                  each.author().equals("deploy-pipeline") && each.cause().startsWith("release v"));
    }
  }

  @Test
  void theListingIsEmptyWithoutAnApplication() {
    try (DrillSession drill =
        at(1, "name: etcd\nduration: 1m\ntopology: { nodes: [{ role: etcd }] }")) {
      assertThat(listing(drill)).isEqualTo(WorkloadOverview.Listing.EMPTY);
    }
  }

  @Test
  void aRollbackLeavesTheDifferencesOfOtherRevisions() {
    try (DrillSession drill = at(60, PODS)) {
      run(drill, "kubectl set env deploy/api MODE=fast; sleep 1");
      WorkloadOverview.ChangeRow before = listing(drill).changes().get(0);

      run(drill, "kubectl rollout undo deploy/api; sleep 1");

      assertThat(before.difference()).anyMatch(line -> line.contains("MODE"));
      assertThat(listing(drill).changes())
          .filteredOn(each -> each.revision() == before.revision())
          .extracting(WorkloadOverview.ChangeRow::difference)
          .containsExactly(before.difference());
      assertThat(run(drill, "kubectl describe rs"))
          .contains("deployment.kubernetes.io/revision-history: 2\n");
    }
  }
}
