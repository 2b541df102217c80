package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.world.meter.Signal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SingleFailureTest {
  private static final String FAIL = "chaos service fail-once --service ";
  private static final String SERVICES =
      """
      graph:
        - { name: edge, ingress: { routes: [{ to: web }] } }
        - name: web
          endpoints: [{ name: POST /, share: 30% }, { name: GET /, calls: [api] }]
          jobs: [{ name: export, every: 2s, work: 10ms }]
        - { name: api }
        - { name: outside, probes: [{ url: "http://edge", interval: 4s }] }
      """;

  private static ApplicationRun run(String open, String sections) {
    return new ApplicationRun("edge web*2 api outside", SERVICES, "open: " + open, sections)
        .advanceTo(3);
  }

  private static ApplicationRun run() {
    return run("{ rate: 10/s }", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{ rate: 10/s }", "{ rate: 1000/s, sample: 10/s }"})
  void eachCommandFailsOneRequestOfTheSameInstanceAndEndpoint(String open) {
    try (ApplicationRun run = run(open, "")) {
      run.perform(FAIL + "web").perform(FAIL + "web").advanceTo(10);

      assertThat(run.value("web", Signal.REQUEST_DURATION, "500")).isEqualTo(2);
      assertThat(run.value("web-0", Signal.REQUEST_DURATION, "GET", "500")).isEqualTo(2);
      assertThat(run.value("edge", Signal.INGRESS_DURATION, "500")).isEqualTo(2);
    }
  }

  @Test
  void aServiceNeedsNoEndpoints() {
    try (ApplicationRun run = run()) {
      run.perform(FAIL + "api").advanceTo(10);

      assertThat(run.value("api", Signal.REQUEST_DURATION, "500")).isEqualTo(1);
    }
  }

  @Test
  void oneRunOfANamedJobFails() {
    try (ApplicationRun run = run()) {
      run.perform(FAIL + "web --endpoint export").advanceTo(10);

      assertThat(run.value("web", Signal.JOB_RUNS, "failure")).isEqualTo(1);
      assertThat(run.value("web", Signal.REQUEST_DURATION, "500")).isZero();
    }
  }

  @Test
  void aProbeFailsForOneScrapeInterval() {
    try (ApplicationRun run = run()) {
      run.perform(FAIL + "outside");

      assertThat(run.advanceTo(4).value("outside", Signal.PROBE_SUCCESS)).isZero();
      assertThat(run.advanceTo(17).value("outside", Signal.PROBE_SUCCESS)).isZero();
      assertThat(run.value("outside", Signal.PROBE_STATUS)).isZero();
      assertThat(run.advanceTo(19).value("outside", Signal.PROBE_SUCCESS)).isEqualTo(1);
      assertThat(run.value("web", Signal.REQUEST_DURATION, "500")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "edge, is not an application service or a prober",
    "wep, wep",
    "web --endpoint import, import",
    "api --endpoint export, declares no endpoints"
  })
  void wrongNamesAreRefused(String arguments, String message) {
    String timeline = "timeline: [{ at: 1s, fault: " + FAIL + arguments + " }]\n";

    assertThatThrownBy(() -> run("{ rate: 10/s }", timeline)).hasMessageContaining(message);
  }
}
