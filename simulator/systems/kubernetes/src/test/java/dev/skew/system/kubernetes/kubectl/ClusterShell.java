package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** A shell on a small cluster that has an object of each kind. */
abstract class ClusterShell {

  static final String SCENARIO =
      """
      name: cluster
      duration: 30m
      topology: { nodes: [{ role: kubernetes, count: 2 }] }
      kubernetes:
        namespace: shop
        images:
          - { name: web, tags: [v2], startup: 1s }
          - { name: report, runs: 2s }
          - { name: broken, tags: [v1], runs: 1s, exitCode: 3 }
        objects:
          - { kind: ConfigMap, metadata: { name: settings }, data: { mode: fast } }
          - { kind: Secret, metadata: { name: db }, stringData: { password: first } }
          - { kind: ResourceQuota, metadata: { name: team }, spec: { hard: { pods: 20 } } }
          - kind: Deployment
            metadata: { name: web }
            spec:
              replicas: 2
              progressDeadlineSeconds: 15
              template:
                spec:
                  containers:
                    - env:
                        - { name: LEVEL, value: info }
                        - { name: PASSWORD, valueFrom: { secretKeyRef: { name: db, key: password } } }
                      envFrom: [{ configMapRef: { name: settings } }]
                      resources: { requests: { cpu: 250m }, limits: { memory: 256Mi } }
                      readinessProbe: { httpGet: { path: /ready, port: 8080 }, periodSeconds: 1 }
          - { kind: PodDisruptionBudget, metadata: { name: web }, spec: { minAvailable: 2, selector: { matchLabels: { app: web } } } }
          - kind: StatefulSet
            metadata: { name: queue }
            spec:
              template: { spec: { containers: [{ volumeMounts: [{ name: data, mountPath: /data }] }, { name: proxy }] } }
              volumeClaimTemplates: [{ metadata: { name: data }, spec: { resources: { requests: { storage: 1Gi } } } }]
          - kind: Deployment
            metadata: { name: api, namespace: other }
            spec: { template: { spec: { containers: [{ resources: { requests: { cpu: 100m } } }] } } }
          - kind: HorizontalPodAutoscaler
            metadata: { name: api, namespace: other }
            spec: { scaleTargetRef: { kind: Deployment, name: api }, minReplicas: 2, maxReplicas: 4 }
          - { kind: CronJob, metadata: { name: report }, spec: { schedule: 0 3 * * * } }
      """;

  final SingleUserShell session =
      new SingleUserShell(
          RunRequest.of(TestScenarios.read(SCENARIO), 1),
          2 * SimTime.SECOND,
          List.of(),
          RunListener.NONE);

  @AfterEach
  final void close() {
    session.close();
  }

  /** The output of a line that succeeds, with single spaces. */
  final String run(String line) {
    ShellAnswer answer = session.type(line);
    assertThat(answer.exitCode()).as(line + "\n" + answer.text()).isZero();
    return answer.text().replaceAll(" +", " ");
  }

  /** The output of a line that fails. */
  final String fail(String line) {
    ShellAnswer answer = session.type(line);
    assertThat(answer.exitCode()).as(line + "\n" + answer.text()).isNotZero();
    return answer.text();
  }

  final String field(String object, String path) {
    return session.type("kubectl get " + object + " -o jsonpath='{" + path + "}'").text();
  }

  final List<String> recorded() {
    return session.run().commands().stream().map(TimedCommand::line).toList();
  }
}
