package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

/** A pod can test names and ports. */
class PodNetworkIT {
  private static final String STORE =
      """
      name: store
      description: One service with a connection pool in front of PostgreSQL, on Kubernetes, with sampled traffic.
      duration: 30m
      topology:
        nodes:
          - { role: kubernetes, count: 3 }
          - { role: postgres, count: 2 }
          - { role: etcd, count: 3 }
          - { role: client }
      consensus: { tick: 500ms, heartbeat: 500ms, election: 2500ms }
      services:
        defaultEdge: { timeout: 2s, retry: { attempts: 0 } }
        graph:
          - name: edge
            ingress: { host: store.example.com, routes: [{ path: /, to: api }] }
          - name: api
            endpoints:
              - { name: POST /items, calls: [postgres] }
              - { name: GET /health, share: 0%, calls: [postgres] }
        edges:
          - { from: api, to: postgres, pool: { size: 8, wait: 1s } }
      kubernetes:
        namespace: store
        objects:
          - { kind: Deployment, metadata: { name: edge }, spec: { replicas: 2, template: { spec: { containers: [{}] } } } }
          - kind: Deployment
            metadata: { name: api }
            spec:
              replicas: 2
              template:
                spec:
                  containers:
                    - env: [{ name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }]
                      readinessProbe: { tcpSocket: { port: 8080 } }
          - { kind: Secret, metadata: { name: database }, stringData: { password: example-password } }
      workloads:
        - { name: users, target: services, start: 15s, open: { rate: 40/s, sample: 2/s }, requests: { timeout: 10s } }
      """;
  private static final String EXEC = "kubectl exec deploy/edge -- ";
  private static final String CURL = "curl -s -o /dev/null -w '%{http_code}\\n' ";

  private static SmallShop store() {
    SmallShop store = new SmallShop(TestScenarios.read(STORE));
    store.run("sleep 20");
    return store;
  }

  @Test
  void aPodReachesServicesPodsAndMachines() {
    try (SmallShop store = store()) {
      assertThat(store.run(CURL + "-X POST https://store.example.com/items")).isEqualTo("200\n");
      assertThat(store.run("kubectl exec deploy/api -- nc -zv -w2 postgres-0 5432"))
          .contains("succeeded");
      assertThat(store.run("kubectl exec deploy/api -- cat /etc/resolv.conf"))
          .startsWith("search store.svc.cluster.local ");
      String clusterIp = store.run("kubectl get svc api -o jsonpath={.spec.clusterIP}").strip();
      assertThat(store.run(EXEC + "dig +short api.store")).isEqualTo(clusterIp + "\n");
      for (String host :
          new String[] {
            "api",
            "api.store.svc.cluster.local",
            clusterIp,
            "$(kubectl get endpoints api -o jsonpath={.subsets[0].addresses[0].ip}):8080"
          }) {
        assertThat(store.run(EXEC + CURL + host + "/health")).isEqualTo("200\n");
      }
      assertThat(
              store.run(
                  "kubectl debug deploy/api -it --image=curlimages/curl -- -si localhost:8080/healthz"))
          .contains("200 OK");
      assertThat(store.attempt("kubectl run t --rm -it --image=busybox -- wget -qO- api/other"))
          .contains("error: 404", "pod \"t\" deleted");
      assertThat(store.attempt("kubectl run t -n other --rm -it --image=busybox -- nslookup api"))
          .contains("NXDOMAIN");
      assertThat(store.attempt(EXEC + "nc -zv api 8080")).contains("refused", "listens on port 80");
    }
  }

  @Test
  void aBrokenNameAPartitionAndMissingEndpointsLookDifferent() {
    try (SmallShop store = store()) {
      store.service("dns --name api --duration 5s");
      assertThat(store.attempt(EXEC + "nslookup api")).contains("NXDOMAIN");
      assertThat(store.attempt(EXEC + "curl api/health")).contains("(6)");
      assertThat(
              store.run(
                  EXEC + CURL + "$(kubectl get svc api -o jsonpath={.spec.clusterIP})/health"))
          .isEqualTo("200\n");

      store.run("chaos network partition --nodes postgres-0 --duration 5s");
      assertThat(store.attempt(EXEC + "nc -zv -w2 postgres-0 5432")).contains("timed out");

      store.run("kubectl scale deploy/api --replicas 0; sleep 5");
      assertThat(store.attempt(EXEC + "nc -zv api 80")).contains("refused").doesNotContain("hint");
      assertThat(store.run("curl https://store.example.com/health"))
          .contains("503 Service Temporarily Unavailable", "nginx");
    }
  }

  @Test
  void aScriptHasOnlyTheToolsOfAContainer() {
    try (SmallShop store = store()) {
      assertThat(
              store.run(EXEC + "sh -c 'for h in api postgres; do getent hosts $h; done | wc -l'"))
          .isEqualTo("3\n");
      assertThat(store.attempt(EXEC + "sh -c 'true; kubectl get pods'"))
          .contains("not supported in a script");
      assertThat(store.attempt("kubectl exec -it deploy/api -- sh")).contains("add a command");
      assertThat(store.attempt("kubectl run t --image=busybox -- nc")).contains("--rm");
      assertThat(store.attempt("kubectl debug node/kubernetes-0 --image=busybox")).contains("ssh");
    }
  }

  @Test
  void aWrongPortOfAServiceIsRefusedWithAHint() {
    try (SmallShop store = store()) {
      assertThat(store.attempt(EXEC + "curl -sv api:8080/health"))
          .containsSubsequence("Trying 10.96.", "Connection refused", "listens on port 80\n");
    }
  }

  @Test
  void aPodLogsNoInternalsOfTheSimulation() {
    try (SmallShop store = store()) {
      store.run("chaos node pause --nodes postgres-0 --duration 5s; sleep 5");

      assertThat(store.run("kubectl logs -l app=api --tail 100"))
          .contains("request timed out waiting for postgres", "{\"client\":\"edge-")
          .doesNotContain("\"edge\"", "\"request\"", "app/", "{}");
    }
  }
}
