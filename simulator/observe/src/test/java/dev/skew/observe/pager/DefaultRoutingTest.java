package dev.skew.observe.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultRoutingTest {

  /** Takes the labels of each alert. */
  private static List<Rule.Alerting> alerts(String... labels) throws BadFileException {
    StringBuilder text = new StringBuilder("groups:\n- name: g\n  rules:\n");
    for (int i = 0; i < labels.length; i++) {
      text.append("  - {alert: A%d, expr: up == 0, labels: {%s}}\n".formatted(i, labels[i]));
    }
    text.append("  - {alert: Watchdog, expr: vector(1)}\n");
    return RuleFile.read("rules.yml", text.toString(), RuleFile.Dialect.DEFAULT)
        .groups()
        .get(0)
        .rules()
        .stream()
        .map(Rule.Alerting.class::cast)
        .toList();
  }

  private static List<String> paging(String... labels) throws BadFileException {
    List<Rule.Alerting> alerts = alerts(labels);
    Routing routing = DefaultRouting.of(alerts);
    return alerts.stream()
        .filter(each -> pages(routing, each.staticLabels()))
        .map(Rule::name)
        .toList();
  }

  private static boolean pages(Routing routing, Labels alert) {
    return PagingPolicy.whyNotPaging(routing, alert).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"critical", "page", "P1", "Critical", "sev0", "high"})
  void besideAnUrgentSeverityNoOtherPages(String severity) throws BadFileException {
    assertThat(paging("severity: " + severity, "severity: warning", "severity: major", ""))
        .containsExactly("A0");
  }

  @Test
  void withoutAnUrgentSeverityAllButMinorAlertsAndHeartbeatsPage() throws BadFileException {
    assertThat(
            paging(
                "severity: major",
                "",
                "severity: Warning",
                "severity: low",
                "sloth_severity: ticket",
                "priority: info"))
        .containsExactly("A0", "A1");
  }

  @Test
  void theSeverityLabelOutranksItsVariants() throws BadFileException {
    assertThat(paging("priority: low, severity: major", "a_severity: major, severity: info"))
        .containsExactly("A0");
  }

  @Test
  void aTemplatedSeverityPagesWhenItIsUrgent() throws BadFileException {
    Routing routing =
        DefaultRouting.of(alerts("severity: critical", "severity: '{{ $labels.tier }}'"));

    assertThat(pages(routing, Labels.of("severity", "P1"))).isTrue();
    assertThat(pages(routing, Labels.of("severity", "P3"))).isFalse();
  }

  @Test
  void theUsualRoutingServesTheUsualSeverities() throws BadFileException {
    assertThat(DefaultRouting.of(alerts("severity: page", "severity: major")))
        .isSameAs(Routing.usual());
    assertThat(DefaultRouting.of(alerts("severity: warning"))).isSameAs(Routing.usual());
  }

  @Test
  void onlyTheUsualRoutingIsAdapted() throws BadFileException {
    List<Rule.Alerting> alerts = alerts("severity: P1");

    assertThat(DefaultRouting.adapt(Routing.usual(), alerts)).isEqualTo(DefaultRouting.of(alerts));
    assertThat(DefaultRouting.adapt(Routing.pageSeverityOnly(), alerts))
        .isSameAs(Routing.pageSeverityOnly());
  }

  @Test
  void externalLabelsDoNotTurnTheTeamsQueueIntoAPager() {
    Routing routing = Routing.pageSeverityOnly().withExternalLabels(Labels.of("region", "eu"));

    assertThat(pages(routing, Labels.of("severity", "page"))).isTrue();
    assertThat(pages(routing, Labels.of("severity", "critical"))).isFalse();
  }
}
