package dev.skew.audit.check.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Clusters;
import dev.skew.audit.Team;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectorSpellingTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          kube_pod_info{pod=~"chekout-.*"}             ; warning: the rule selects pod=~"chekout-.*", but the deployment has checkout
          kube_pod_info{pod=~"checkou.*"}              ; ''
          kube_pod_info{pod=~"chekout|checkout"}       ; ''
          kube_pod_info{pod!="chekout"}                ; ''
          kube_pod_info{container="Main"}              ; warning: the rule selects container="Main", but the deployment has main
          orders{app="chekout"}                        ; ''
          kube_pod_info{namspace="store"}              ; warning: the label namspace is misspelled
          orders{namspace="store"}                     ; ''
          a{namespace="store"} or b{namespace="store"} or c{namespace="sales"} ; note: only this rule selects namespace="sales", which no workload has
          a{namespace="store"} or b{namespace="store"} or c{namespace="kube-system"} ; ''
          a{namespace="store"} or c{namespace="sales"} ; ''
          """)
  void theNamesOfThePlatformAreComparedWithTheManifests(String expression, String message) {
    Team team =
        new Team(Map.of("shop.yaml", Clusters.SHOP))
            .withRules("{ alert: Odd, expr: '(" + expression + ") > 0' }");

    assertThat(team.outcome().messagesOf("misspelled-label")).isEqualTo(message);
  }

  @Test
  void aContainerOfComposeIsComparedToo() {
    Team team =
        new Team(Map.of("compose.yaml", Team.COMPOSE))
            .withAlertsOn(List.of("container_last_seen{name='promethues'}"));

    assertThat(team.outcome().statements())
        .anyMatch(each -> each.endsWith("the deployment has PROJECT-prometheus-1"));
    assertThat(
            team.replacing("  prometheus:\n", "  prometheus:\n    container_name: prometheus\n")
                .outcome()
                .statements())
        .contains("write prometheus");
  }
}
