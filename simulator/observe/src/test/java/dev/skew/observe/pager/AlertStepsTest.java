package dev.skew.observe.pager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.relabel.RelabelConfig.Action;
import dev.skew.observe.telemetry.AnchoredRegex;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertStepsTest {
  private static final String ROUTING =
      """
      route: { receiver: relay }
      inhibit_rules: [{ source_matchers: ['alertname!="Down"'], target_matchers: [alertname="Down"] }]
      receivers: [{ name: relay, webhook_configs: [{ url: "http://relay/" }] }]
      """;

  private static final Labels DOWN = Labels.of("alertname", "Down", "severity", "critical");

  private static RelabelConfig step(Action action, String source, String regex) {
    return new RelabelConfig(
        action, List.of(source), ";", AnchoredRegex.compile(regex, true), 0, "severity", "warning");
  }

  private static Routing routing(Labels external, RelabelConfig step) throws BadFileException {
    return Routing.read("am.yml", ROUTING)
        .withUnsent(new UnsentRules(List.of(), List.of(), AlertSteps.of(external, List.of(step))));
  }

  @Test
  void aStepSeesTheExternalLabelsThatAnAlertLacks() throws BadFileException {
    Routing routing = routing(Labels.of("env", "test"), step(Action.REPLACE, "env", "test"));

    assertThat(PagingPolicy.isPaging(routing, "relay", DOWN)).isFalse();
    assertThat(PagingPolicy.isPaging(routing, "relay", DOWN.with("env", "live"))).isTrue();
    assertThat(PagingPolicy.hasPager(routing)).isTrue();
  }

  @Test
  void aDroppedAlertHasNoRouteAndInhibitsNothing() throws BadFileException {
    Routing routing = routing(Labels.EMPTY, step(Action.DROP, "job", "batch"));
    Labels dropped = Labels.of("alertname", "Late", "job", "batch");

    assertThat(routing.receiversOf(dropped)).isEmpty();
    assertThat(routing.undelivered(dropped, 0, List.of()))
        .extracting(Undelivered::cause)
        .containsExactly(Undelivered.Cause.NOT_SENT);
    assertThat(routing.inhibits(dropped, DOWN)).isFalse();
    assertThat(routing.inhibits(dropped.with("job", "web"), DOWN)).isTrue();
  }

  @Test
  void theTextOfARoutingKeepsItsSteps() throws BadFileException {
    Routing routing = routing(Labels.of("env", "$1"), step(Action.KEEP, "env", "a|b"));

    assertThat(Routing.read("am.yml", routing.text()).unsent()).isEqualTo(routing.unsent());
    assertThatThrownBy(() -> Routing.read("am.yml", ROUTING + "# skew relabel: {}"))
        .isInstanceOf(BadFileException.class);
  }
}
