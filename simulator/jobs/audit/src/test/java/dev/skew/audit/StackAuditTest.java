package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.monitoring.evidence.Answer;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StackAuditTest {
  private static final String VALUES =
      Team.WITHOUT_CONTROL_PLANE
          + """
    alertmanager:
      config:
        route: { receiver: pager, routes: [] }
        receivers: [{ name: pager, pagerduty_configs: [{ routing_key: abc }] }]
    """;
  private static final String SHOP =
      """
    kind: Deployment
    metadata: { name: web, namespace: shop }
    spec:
      replicas: 2
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: web, ports: [{ name: http, containerPort: 8080 }] }] }
    ---
    kind: PodMonitor
    metadata: { name: web, namespace: shop, labels: { release: main } }
    spec: { selector: { matchLabels: { app: web } }, podMetricsEndpoints: [{ port: http }] }
    """;
  private static final String RULES =
      """
    kind: PrometheusRule
    metadata: { name: web, namespace: shop, labels: { release: main } }
    spec:
      groups:
        - name: web
          rules: [{ alert: Busy, expr: 'web_queue{job="shop/web"} > 9', labels: { severity: critical } }]
    """;
  private static final Team TEAM =
      new Team(
          Map.of(
              "values.yaml",
              VALUES,
              "shop.yaml",
              SHOP,
              "rules/web.yaml",
              RULES,
              "install.sh",
              "helm install main a/kube-prometheus-stack -n ops -f values.yaml"));

  private static Answer isWired(Team team) {
    return team.path("Busy").isWired();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
    prometheus.prometheusSpec.paused=false, YES
    prometheus.prometheusSpec.paused=true, UNKNOWN
    prometheus.prometheusSpec.enableFeatures[0]=agent, UNKNOWN
    prometheus.prometheusSpec.additionalArgs[0].name=agent, UNKNOWN
    prometheus.prometheusSpec.additionalArgs[0].name=query.timeout, YES
    prometheus.prometheusSpec.enforcedSampleLimit=10, UNKNOWN
    prometheus.prometheusSpec.enforcedSampleLimit=50000, YES
    prometheusOperator.enabled=false, UNKNOWN
    prometheusOperator.denyNamespaces[0]=shop, NO
    prometheusOperator.denyNamespaces[0]=other, YES
    prometheusOperator.namespaces.releaseNamespace=true, NO
    prometheusOperator.alertmanagerInstanceNamespaces[0]=other, UNKNOWN
    global.rbac.create=false, UNKNOWN
    alertmanager.service.enabled=false, UNKNOWN
    alertmanager.apiVersion=v1, UNKNOWN
    alertmanager.alertmanagerSpec.replicas=0, NO
    alertmanager.alertmanagerSpec.listenLocal=true, UNKNOWN
    alertmanager.alertmanagerSpec.scheme=https, UNKNOWN
    """)
  void followsTheValuesThatCanStopAServer(String setting, Answer expected) {
    assertThat(isWired(TEAM.adding("install.sh", " --set " + setting))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    replicas: 2 | replicas: 0
    port: http  | port: http, scheme: https
    selector:   | labelLimit: 3, selector:
    """)
  void aScrapeThatProbablyFailsIsUnknown(String text, String replacement) {
    assertThat(isWired(TEAM.replacing(text, replacement))).isEqualTo(Answer.UNKNOWN);
  }

  @Test
  void rulesThatTheirKustomizationOmitsAreNotWired() {
    Team team = TEAM.adding("rules/kustomization.yaml", "resources:\n- ../shop.yaml\n");
    assertThat(isWired(team)).isEqualTo(Answer.NO);
    assertThat(isWired(team.adding("rules/kustomization.yaml", "- web.yaml")))
        .isEqualTo(Answer.YES);
  }

  @ParameterizedTest
  @CsvSource({"shop|ops, YES", "shop|edge, NO"})
  void routesEachNamespaceThatARuleLists(String namespaces, Answer expected) {
    Team team =
        TEAM.replacing(
                "web_queue{job=\"shop/web\"}",
                "kube_deployment_spec_replicas{namespace=~\"" + namespaces + "\"}")
            .replacing(
                "receiver: pager, routes: []",
                "receiver: nobody, routes: [{ receiver: pager, matchers: [namespace=ops] }]")
            .replacing("receivers: [", "receivers: [{ name: nobody }, ");
    assertThat(isWired(team)).isEqualTo(expected);
  }

  @Test
  void followsEnvsubstToTheRoutingInASecret() {
    Team team =
        TEAM.adding("routing.yml", Team.ROUTING)
            .adding(
                "install.sh",
                """
     --set alertmanager.alertmanagerSpec.configSecret=routing
    envsubst < routing.yml > filled.yml
    kubectl create secret generic routing --from-file=alertmanager.yaml=filled.yml
    """);
    assertThat(isWired(team)).isEqualTo(Answer.YES);
    assertThat(isWired(team.replacing("> filled", "> other"))).isEqualTo(Answer.UNKNOWN);
  }

  @Test
  void aChartCanNameItsMonitorInLowerCase() {
    Team team =
        TEAM.replacing("web_queue{job=\"shop/web\"}", "ledger_queue")
            .without("shop.yaml")
            .adding(
                "ledger/values.yaml",
                "servicemonitor: { enabled: true, labels: { release: main } }");
    assertThat(isWired(team)).isEqualTo(Answer.YES);
  }

  @Test
  void readsRulesAfterAJsonPatch() {
    Team team =
        TEAM.adding(
            "rules/kustomization.yaml",
            """
    resources: [web.yaml]
    patches:
      - target: { kind: PrometheusRule }
        patch: '[{ op: replace, path: /spec/groups/0/rules/0/expr, value: "up == 0" }]'
    """);
    assertThat(isWired(team)).isEqualTo(Answer.YES);
    assertThat(team.replacing("up == 0", "up == (").findings()).contains("error invalid-file");
    Team twice = team.adding("dev/kustomization.yaml", "resources: [../rules/web.yaml]");
    assertThat(twice.audit().alerts()).hasSize(2);
    assertThat(
            twice
                .replacing("0/expr, value: \"up == 0\"", "0/annotations, value: {}")
                .replacing("op: replace", "op: add")
                .audit()
                .alerts())
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{ path: patch.yaml }", "{ path: operations.yaml, target: { kind: Secret } }"})
  void aPatchReplacesTheRoutingOfItsBase(String patch) {
    String secret =
        "kind: Secret\nmetadata: { name: routing }\nstringData:\n  alertmanager.yaml: |\n";
    String silent = "route: { receiver: nobody }\nreceivers: [{ name: nobody }]".indent(4);
    Team team =
        TEAM.adding("install.sh", " --set alertmanager.alertmanagerSpec.configSecret=routing")
            .adding("base/secret.yaml", secret + Team.ROUTING.indent(4))
            .adding("base/kustomization.yaml", "resources: [secret.yaml]")
            .adding("prod/kustomization.yaml", "resources: [../base]\npatches: [" + patch + "]");
    Team patched =
        patch.contains("target")
            ? team.adding(
                "prod/operations.yaml",
                "- op: replace\n  path: /stringData/alertmanager.yaml\n  value: |\n" + silent)
            : team.adding("prod/patch.yaml", secret + silent);
    assertThat(isWired(patched)).isEqualTo(Answer.NO);
    Team both = patched.adding("dev/kustomization.yaml", "resources: [../base]");
    assertThat(isWired(both)).isEqualTo(Answer.NO);
    Map<String, String> staged = new TreeMap<>();
    both.files().forEach((name, text) -> staged.put(name.replace("prod/", "staging/"), text));
    assertThat(isWired(new Team(staged))).isEqualTo(Answer.YES);
  }

  @ParameterizedTest
  @CsvSource({
    "suspend: false, YES",
    "suspend: true, UNKNOWN",
    "postRenderers: [{ kustomize: { patches: [{ target: { kind: Prometheus } }] } }], UNKNOWN"
  })
  void fluxCanKeepTheValuesFromTakingEffect(String setting, Answer expected) {
    String release =
        """
    kind: HelmRelease
    metadata: { name: main, namespace: ops }
    spec:
      chart: { spec: { chart: kube-prometheus-stack } }
      %s
      values:
    """
            .formatted(setting);
    assertThat(
            isWired(
                TEAM.without("install.sh")
                    .without("values.yaml")
                    .adding("release.yaml", release + VALUES.indent(4))))
        .isEqualTo(expected);
  }

  @Test
  void refusesAFileWithTooManyStacks() {
    String script =
        IntStream.range(0, 20)
            .mapToObj("\nhelm install r%d a/kube-prometheus-stack -f values.yaml"::formatted)
            .collect(Collectors.joining());
    assertThatThrownBy(TEAM.adding("install.sh", script)::audit)
        .hasMessageContaining("install.sh: declares more than 20 releases");
  }

  @Test
  void theChartCanOpenAnIsolatedNamespaceForItsAlertmanager() {
    Team team =
        TEAM.adding(
            "policy.yaml",
            "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: fence, namespace: ops }\nspec: { podSelector: {} }");

    assertThat(team.findings()).contains("warning blocked-traffic");
    assertThat(isWired(team.adding("install.sh", " --set alertmanager.networkPolicy.enabled=true")))
        .isEqualTo(Answer.YES);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          receiver: pager                             | default route for alertname = "Watchdog" needs the receiver "null"
          routes: []                                  | default root route needs the receiver "null"
          receiver: pager, routes: [{ receiver: x }]  | unknown receiver x
          """)
  void aMissingReceiverIsTracedToTheDefaultThatNeedsIt(String route, String message) {
    assertThat(
            TEAM.replacing("receiver: pager, routes: []", route)
                .outcome()
                .messagesOf("invalid-file"))
        .contains(message);
  }
}
