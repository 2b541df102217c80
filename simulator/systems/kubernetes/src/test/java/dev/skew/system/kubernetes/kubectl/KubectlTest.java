package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The queries of kubectl, on a cluster with a dead machine, a restarted pod and a full disk. */
class KubectlTest {

  private static final String CLUSTER =
      """
      name: cluster
      duration: 20m
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: mysql, count: 2 }
          - { role: client }
      timeline:
        - { at: 5s, fault: chaos node crash --nodes etcd-2 }
        - { at: 5s, for: 5s, fault: chaos node crash --kind kill --nodes mysql-1 }
        - { at: 5s, fault: chaos node disk --fault full --nodes mysql-0 }
      """;

  private final SingleUserShell session =
      new SingleUserShell(
          RunRequest.of(TestScenarios.read(CLUSTER), 1),
          60 * SimTime.SECOND,
          List.of(),
          RunListener.NONE);

  @AfterEach
  void close() {
    session.close();
  }

  @Test
  void selectorsAndSortingChooseObjects() {
    assertThat(kubectl("get po -l 'app notin (etcd,store),app' -o name"))
        .isEqualTo("pod/mysql-0\npod/mysql-1\n");
    assertThat(kubectl("get pods --field-selector spec.nodeName=etcd-1 --no-headers"))
        .startsWith("etcd-1 ")
        .hasLineCount(1);
    assertThat(kubectl("get pods --sort-by '.status.containerStatuses[0].restartCount' -o name"))
        .endsWith("pod/mysql-1\n");
    assertThat(kubectl("get sts,deploy"))
        .contains("statefulset.apps/etcd    2/3", "deployment.apps/api-server");
    assertThat(kubectl("-n nosuch get pods"))
        .isEqualTo("No resources found in nosuch namespace.\n");
    assertThat(kubectl("get pod etcd-0 nosuch"))
        .contains("etcd-0   1/1", "pods \"nosuch\" not found");
  }

  @Test
  void objectsPrintInEachFormat() {
    assertThat(kubectl("get pod etcd-0 -o jsonpath='{.status.podIP}'")).startsWith("10.244.0.10");
    assertThat(
            kubectl(
                "get no -o jsonpath='{range .items[1:3]}{.metadata.labels.kubernetes\\.io/hostname}={.status.conditions[?(@.type==\"Ready\")].status}{\"\\n\"}{end}'"))
        .isEqualTo("etcd-1=True\netcd-2=Unknown\n");
    assertThat(kubectl("get sts -o custom-columns=N:.metadata.name,X:.spec.nosuch --no-headers"))
        .isEqualTo("etcd    <none>\nmysql   <none>\n");
    assertThat(kubectl("get pod etcd-2 -o yaml"))
        .contains("\nkind: Pod\n", "  - status: \"False\"\n    type: Ready\n");
    assertThat(kubectl("get pods -o json | jq -r '.items[].metadata.name'")).hasLineCount(5);
  }

  @Test
  void failuresShowInConditionsEventsAndLogs() {
    assertThat(kubectl("describe node mysql-0"))
        .containsPattern("DiskPressure +True")
        .contains("NodeHasDiskPressure");
    assertThat(kubectl("events --types Warning")).containsPattern("NodeNotReady +pod/etcd-2");
    assertThat(kubectl("top node etcd-2")).contains("<unknown>");
    assertThat(kubectl("logs mysql-1 --previous"))
        .containsOnlyOnce("starting")
        .isNotEqualTo(kubectl("logs mysql-1"));
    assertThat(kubectl("logs etcd-0 --previous")).contains("previous terminated container");
    assertThat(kubectl("logs -l app=mysql --tail 1 --prefix"))
        .contains("[pod/mysql-0/mysql] ")
        .hasLineCount(2);
    assertThat(kubectl("logs mysql-1 --since 1s")).isEmpty();
  }

  @Test
  void deletingAPodPowersNoMachineOn() {
    assertThat(kubectl("delete pod etcd-2")).contains("unreachable");
    assertThat(kubectl("wait --for=condition=Ready pod/etcd-2"))
        .isEqualTo("error: timed out waiting for the condition on pods/etcd-2\n");
    kubectl("delete pod mysql-1");
    assertThat(kubectl("wait --for=condition=Ready pod/mysql-1"))
        .isEqualTo("pod/mysql-1 condition met\n");
  }

  @Test
  void aClientProgramIsADeploymentThatCanBeStopped() {
    session.type("chaos etcd runaway-writer");
    assertThat(kubectl("describe deploy bulk")).containsPattern("Name: +bulk-import");
    assertThat(kubectl("get pods -l app=bulk-import"))
        .containsPattern("bulk-import-0 +1/1 +Running");
    assertThat(kubectl("describe pod bulk-import-0")).containsPattern("State: +Running");
    assertThat(kubectl("top pods")).contains("etcd-0").doesNotContain("bulk-import");
    assertThat(session.type("kubectl delete pod bulk-import-0").err())
        .contains("scale its deployment");

    assertThat(kubectl("scale deploy bulk-import --replicas=0"))
        .isEqualTo("deployment.apps/bulk-import scaled\n");

    assertThat(kubectl("get deploy -o name")).isEqualTo("deployment.apps/api-server\n");
  }

  @Test
  void machinesHaveTheTablesAndDescriptionsOfACluster() {
    assertThat(kubectl("get nodes -o wide")).contains("CONTAINER-RUNTIME", MachineObjects.VERSION);
    assertThat(kubectl("describe pod etcd-0")).containsPattern("Controlled By: +StatefulSet/etcd");
    assertThat(kubectl("describe pvc data-etcd-0")).containsPattern("Used By: +etcd-0");
    assertThat(kubectl("describe pv local-etcd-0")).containsPattern("Path: +/var/lib/etcd");
    assertThat(kubectl("describe deploy api-server"))
        .containsPattern("NewReplicaSet: +api-server-");
  }

  @Test
  void timesThatMachinesDoNotRecordAreLeftOut() {
    assertThat(kubectl("get pod mysql-1 -o yaml"))
        .contains("exitCode: 137")
        .doesNotContain("finishedAt", "lastTransitionTime");
    assertThat(kubectl("describe pod mysql-1")).containsPattern("Finished: +<unknown>");
  }

  @Test
  void anObjectStaysTheSameUntilItIsReplaced() {
    String query = "get pod/mysql-1 node/mysql-1 -o json";
    String before = kubectl(query);
    String uid = kubectl("get pod mysql-1 -o jsonpath={.metadata.uid}").strip();

    session.type("sleep 5");
    assertThat(kubectl(query)).isEqualTo(before);

    kubectl("delete pod mysql-1");
    assertThat(kubectl(query)).contains("uid").doesNotContain(uid);
  }

  @Test
  void eventsAreInTheOrderOfTime() {
    assertThat(kubectl("get events -o custom-columns=T:.lastTimestamp --no-headers").lines())
        .hasSizeGreaterThan(5)
        .isSorted();
  }

  @Test
  void badInputIsAnError() {
    for (String line :
        List.of(
            "get secrets",
            "get pods -l 'app in etcd'",
            "get pods -o jsonpath='{.a'",
            "get pods -o jsonpath='{.items[9]}'",
            "get pods -o custom-columns=x",
            "get pods --field-selector spec.x=1",
            "delete pods",
            "rollout undo pod/etcd-0",
            "set image sts/etcd etcd=nginx",
            "apply -f x.yaml",
            "wait pod/etcd-0")) {
      assertThat(session.type("kubectl " + line).exitCode()).as(line).isOne();
    }
  }

  private String kubectl(String arguments) {
    return session.type("kubectl " + arguments).text();
  }
}
