package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.YamlData;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The queries of kubectl on a simulated cluster. */
class ClusterQueriesTest extends ClusterShell {

  @Test
  void everyKindPrintsInEveryFormat() {
    run("kubectl create job manual --from=cronjob/report");
    for (Kind kind : Kind.values()) {
      if (!List.of(Kind.DAEMON_SET, Kind.INGRESS, Kind.NETWORK_POLICY, Kind.LIMIT_RANGE)
          .contains(kind)) {
        String get = "kubectl get -A " + kind.plural();
        assertThat(run(get + " -o wide")).contains(String.join(" ", kind.wideColumns()) + "\n");
        assertThat(YamlData.parse(session.type(get + " -o yaml").out()))
            .isEqualTo(YamlData.parse(session.type(get + " -o json").out()));
        assertThat(run("kubectl describe -A " + kind.plural())).startsWith("Name: ");
      }
    }
  }

  @Test
  void namespacesSeparateObjects() {
    assertThat(run("kubectl get deploy")).endsWith("AGE\nweb 2/2 2 2 31d\n");
    assertThat(run("kubectl get deploy -A --no-headers")).matches("other api .*\nshop web .*\n");
    assertThat(run("kubectl -n other get all -o name"))
        .contains("horizontalpodautoscaler.autoscaling/api")
        .doesNotContain("web");
    assertThat(run("kubectl config get-contexts")).endsWith("shop\n");
    run("kubectl create configmap settings -n other");
    assertThat(fail("kubectl delete -A configmap settings")).contains("across all namespaces");
  }

  @Test
  void theContextKeepsItsNamespace() {
    run("kubectl config set-context --current --namespace=other");

    assertThat(run("kubectl get deploy -o name --show-managed-fields"))
        .isEqualTo("deployment.apps/api\n");
    assertThat(run("kubectl get deploy -o name -n shop")).isEqualTo("deployment.apps/web\n");
    assertThat(run("kubectl config get-contexts")).endsWith("other\n");
    assertThat(fail("kubectl config set-context --namespace=shop")).contains("--current");
  }

  @Test
  void aKubeletRenewsItsLeaseByItsOwnClock() {
    run("chaos time jump --by +5h --nodes kubernetes-0 && sleep 20");

    assertThat(run("kubectl describe node kubernetes-0")).containsPattern("RenewTime: .* 05:0");
  }

  @Test
  void aCrashLoopShowsItsCause() {
    run("kubectl set image deploy/web web=broken:v1; sleep 14");
    run("pod=$(kubectl get pods --no-headers | awk '/CrashLoopBackOff/ {print $1}')");

    assertThat(run("kubectl get pod $pod"))
        .containsPattern("0/1 CrashLoopBackOff 1 \\(\\ds ago\\) 14s");
    assertThat(run("kubectl describe pod $pod"))
        .contains(
            "Last State: Terminated\n Reason: Error\n Exit Code: 3",
            "Limits:\n memory: 256Mi",
            "Readiness: http-get http://:8080/ready delay=0s timeout=1s period=1s",
            "settings ConfigMap Optional: false",
            "PASSWORD: <set to the key 'password' in secret 'db'>",
            "Warning BackOff");
    assertThat(run("kubectl logs $pod --previous"))
        .matches("\\S+ info starting broken v1\n\\S+ error fatal: .*\n");
    assertThat(run("kubectl events --for pod/$pod --types Warning"))
        .contains("Back-off restarting")
        .doesNotContain("Normal");
    assertThat(fail("kubectl exec $pod -- env")).contains("container not found");
  }

  @Test
  void logsAreThoseOfOneContainer() {
    run("kubectl delete pod queue-0; kubectl create job manual --from=cronjob/report");
    assertThat(fail("kubectl logs queue-0")).contains("is waiting to start: ContainerCreating");
    run("kubectl wait --for=condition=Complete job/manual");

    assertThat(run("kubectl logs job/manual")).contains("starting report").endsWith("finished\n");
    assertThat(run("kubectl logs sts/queue"))
        .matches("Defaulted container \"queue\" out of: queue, proxy\n.* starting queue .*\n");
    assertThat(run("kubectl logs -l app=queue -c proxy --prefix"))
        .matches("\\[pod/queue-0/proxy] .* starting proxy .*\n");
    assertThat(run("kubectl logs queue-0 --all-containers")).hasLineCount(2);
    assertThat(fail("kubectl logs queue-0 -p")).contains("previous terminated container");
  }

  @Test
  void aContainerKeepsTheEnvironmentOfItsStart() {
    run(
        "kubectl create secret generic db --from-literal=password=second --dry-run=client -o yaml | kubectl apply -f -");
    assertThat(run("kubectl exec deploy/web -- env")).contains("PASSWORD=first\n", "mode=fast\n");

    run("kubectl rollout restart deploy/web; kubectl rollout status deploy/web");

    assertThat(run("kubectl exec deploy/web -- sh -c 'printenv PASSWORD'")).isEqualTo("second\n");
    assertThat(run("kubectl exec queue-0 -c queue -- df -h /data/x"))
        .endsWith("/dev/sdb 1.0G 24K 1024M 1% /data\n");
    assertThat(fail("kubectl exec queue-0 -c proxy -- df /data"))
        .contains("only persistent volumes");
    assertThat(fail("kubectl exec -it deploy/web -- bash")).contains("add a command");
  }

  @Test
  void aNodeShowsWhatItRunsUntilItsKubeletStops() {
    run("sleep 15");
    assertThat(run("kubectl describe node kubernetes-0"))
        .containsPattern("shop web-\\S+ 250m \\(6%\\) 0 \\(0%\\) 256Mi")
        .contains("Allocated resources:");
    assertThat(run("kubectl top pods -A --containers"))
        .containsPattern("shop queue-0 proxy \\d+m \\d+Mi");

    run("ssh kubernetes-0 sudo systemctl stop kubelet");

    assertThat(run("kubectl top nodes"))
        .contains("kubernetes-0 <unknown>")
        .containsPattern("kubernetes-1 \\d+m");
    assertThat(
            fail(
                "kubectl exec $(kubectl get pods -l app=web --field-selector spec.nodeName=kubernetes-0 -o name) -- env"))
        .contains("10250: i/o timeout");
  }

  @Test
  void otherToolsDoNotMistakePodsForUnreachableHosts() {
    for (String host :
        List.of(
            "web",
            "api.other.svc.cluster.local",
            field("svc/web", ".spec.clusterIP"),
            field("pod/queue-0", ".status.podIP"))) {
      assertThat(fail("curl -sS http://" + host + "/ready"))
          .contains("not supported in this simulation");
      assertThat(fail("ping -c1 " + host)).contains("only the cluster's nodes");
    }
    assertThat(fail("curl -sS http://10.244.0.10/")).contains("timed out"); // no pod has it
    assertThat(
            run(
                "ssh kubernetes-0 'systemctl status kubelet; journalctl -u kubelet; ping -c1 kubernetes-1'"))
        .contains("active (running)", "1 received");
  }

  @Test
  void completionOffersTheObjectsOfTheNamespace() {
    assertThat(complete("kubectl ap")).containsExactly("api-resources", "apply");
    assertThat(complete("kubectl get cronj")).contains("cronjobs");
    assertThat(complete("kubectl describe secret ")).containsExactly("db");
    assertThat(complete("kubectl get pods -n ot")).containsExactly("other");
    assertThat(complete("kubectl -n other rollout restart dep")).containsExactly("deployment/api");
    assertThat(complete("kubectl logs q")).containsExactly("queue-0");
    assertThat(complete("kubectl drain --pod")).containsExactly("--pod-selector");
    assertThat(complete("kubectl apply -f manifests/sec"))
        .containsExactly("manifests/secret-db.yaml");
  }

  private List<String> complete(String line) {
    return session.shell().complete(line, line.length()).candidates();
  }
}
