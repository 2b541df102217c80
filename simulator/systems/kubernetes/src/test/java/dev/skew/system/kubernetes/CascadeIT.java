package dev.skew.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A single fault reaches the error rate of the ingress, and does not once its cause is removed. */
class CascadeIT {
  private static final String RULES =
      """
      groups:
        - name: ingress
          rules:
            - alert: IngressErrors
              expr: |
                sum(rate(nginx_ingress_controller_requests{status=~"5.."}[1m]))
                / sum(rate(nginx_ingress_controller_requests[1m])) > 0.2
      """;

  @ParameterizedTest
  @CsvSource({
    "liveness-cascade, '', '', true",
    "liveness-cascade, 'path: /status', 'path: /healthz', false",
    "node-loss-overload, '', '', true",
    "node-loss-overload, 'cores: 2', 'cores: 4', false"
  })
  void theIngressFailsRequestsMinutesAfterTheFault(
      String name, String cause, String repair, boolean fails)
      throws IOException, BadFileException {
    Path file = Checkout.path("scenarios/kubernetes", name + ".yaml");
    Scenario scenario =
        TestScenarios.read(Files.readString(file).replace(cause, repair))
            .withoutMeasuredExpectations();
    RunRequest request = RunRequest.of(scenario, 1);
    Monitoring monitoring =
        new Monitoring(
            request, RuleFile.read("rules.yml", RULES, scenario.monitoring().dialect()).groups());
    try (Run run = Run.begin(request, monitoring)) {
      run.advanceTo(4 * SimTime.MINUTE);
    }

    assertThat(monitoring.episodes().stream().anyMatch(each -> each.endedAtMillis().isEmpty()))
        .isEqualTo(fails);
  }
}
