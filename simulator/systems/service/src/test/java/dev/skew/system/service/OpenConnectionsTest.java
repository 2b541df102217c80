package dev.skew.system.service;

import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.tune.ApplicableFaults;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which calls a failure of name lookups reaches. */
class OpenConnectionsTest {

  private static final String USERS = "start: 2s, open: { rate: 5/s }";
  private static final String FAILURE = "chaos service dns --name api";

  @ParameterizedTest
  @CsvSource({"pool: 5, 5, false", "pool: 5, 4, true", "'', 5, true", "idleTimeout: 1m, 5, false"})
  void itSparesOpenConnectionsAndIsThenNoIncident(String edge, int model, boolean fails) {
    try (ApplicationRun run =
        new ApplicationRun("web api", services(edge), USERS, "model: " + model)) {
      run.advanceTo(5).perform(FAILURE);

      assertThat(run.increase(15, "web", REQUEST_DURATION, "500") > 0).isEqualTo(fails);
      assertThat(ApplicableFaults.of(run.cluster().scenario()).incidents())
          .filteredOn(each -> each.fault().command().equals(FAILURE))
          .hasSize(fails ? 1 : 0);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chaos node restart --nodes api-0 --down 1s",
        "chaos workload --factor 0.001 --duration 8s"
      })
  void aConnectionThatHasClosedCannotBeReplaced(String closing) {
    try (ApplicationRun run = new ApplicationRun("web api", services("idleTimeout: 4s"), USERS)) {
      run.advanceTo(5).perform(FAILURE).advanceTo(10).perform(closing).advanceTo(20);

      assertThat(run.increase(30, "web", REQUEST_DURATION, "200")).isZero();
      assertThat(run.value("web", REQUEST_DURATION, "500")).isGreaterThan(30);
    }
  }

  private static String services(String edge) {
    return "dns: { ttl: 1s }\ngraph: [{ name: web }, { name: api }]\nedges: [{ from: web, to: api, %s }]"
        .formatted(edge);
  }
}
