package dev.skew.system.kubernetes.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The actions of operators in a timeline. */
class KubeActionsTest {

  private static final String CLUSTER =
      """
      name: cluster
      duration: 10s
      topology: { nodes: [{ role: kubernetes, count: 2 }] }
      kubernetes: { namespace: shop, objects: [{ kind: Deployment, metadata: { name: web } }] }
      timeline:
      """;

  private static String scenario(String... lines) {
    return CLUSTER
        + Stream.of(lines)
            .map(line -> "  - { at: 1s, fault: " + YamlText.quoted(line) + " }\n")
            .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          chaos kube scale --object deployment/wbe --replicas 1 | unknown object "deployment/wbe"; did you mean deployment/web?
          chaos kube restart --object deploy/web --namespace shpo | unknown namespace "shpo"; did you mean shop?
          chaos kube delete --object pod/api-0 | unknown object "pod/api-0"
          chaos kube delete --object web | must be a kind and a name
          chaos kube delete --object deploymnet/web | did you mean deployment?
          chaos kube evict --object deployment/web | expected a pod, got deployment/web
          chaos kube patch --object deployment/web --patch '{spec: {replica: 1}}' | spec.replica: unknown field; did you mean replicas?
          chaos kube patch --object deployment/web --patch '{spec: {replicas: 1001}}' | spec.replicas: must be an integer from 0 to 1000
          chaos kube patch --object deployment/web --patch '[]' | a patch must be a map
          chaos kube apply --manifest '{apiVersion: v1, kind: Secret}' | metadata.name: is required
          kubectl -n shop scale deploy web --replicas=3 --dry-run | use chaos kube scale --object deployment/web --namespace shop --replicas 3
          kubectl create job now --from cronjob/report | use chaos kube trigger --object cronjob/report --job now
          kubectl delete pod/web-0 --force | use chaos kube delete --object pod/web-0 --grace-period 0
          kubectl drain kubernetes-0 --ignore-daemonsets | use chaos kube drain --nodes kubernetes-0
          kubectl apply -f web.yaml | use chaos kube apply --manifest JSON
          """)
  void anInvalidCommandIsRejectedWithTheScenario(String line, String message) {
    assertThat(TestScenarios.problems(scenario(line))).singleElement().asString().contains(message);
  }

  @Test
  void theCommandsNeedACluster() {
    assertThat(
            TestScenarios.problems(
                "name: other\nduration: 10s\ntopology: { nodes: [{ role: etcd }] }\ntimeline: [{ at: 1s, fault: chaos kube restart --object deploy/web }]"))
        .singleElement()
        .asString()
        .contains("no nodes of role kubernetes");
  }

  @Test
  void aCommandCanNameWhatAnotherCreates() {
    String delete = "chaos kube delete --object configmap/new";

    Report report =
        TestScenarios.simulate(
            scenario(
                "chaos kube apply --manifest '{apiVersion: v1, kind: ConfigMap, metadata: {name: new}}'",
                delete,
                delete));

    assertThat(TestScenarios.texts(report))
        .filteredOn(line -> line.contains("configmaps \"new\" not found"))
        .hasSize(1);
  }

  @Test
  void aCommandIsWrittenSoThatItParsesBack() throws FaultSyntaxException {
    FaultScript script =
        FaultGrammar.parse(
            "chaos kube patch --object cm/a --namespace 1st --type merge --patch '{data: {a: null, b: \"\\ud800\\x27&&\\n\"}}'");

    assertThat(FaultGrammar.render(script))
        .isEqualTo(
            "chaos kube patch --object configmap/a --namespace 1st --type merge --patch '{\"data\": {\"a\": null, \"b\": \"\\ud800\\u0027&&\\n\"}}'");
    assertThat(FaultGrammar.parse(FaultGrammar.render(script))).isEqualTo(script);
  }
}
