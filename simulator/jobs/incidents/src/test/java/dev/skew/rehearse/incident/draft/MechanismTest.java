package dev.skew.rehearse.incident.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.incident.impact.Ending;
import dev.skew.rehearse.incident.impact.Severity;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MechanismTest {

  @ParameterizedTest
  @CsvSource({
    "service release --service web --fail 100% --canary 1, 40%, 100%",
    "service release --service web --leak-connections 20%, 20%, 20%",
    "service slow --service web --factor 2, 2, 300",
    "workload --factor 5, 5, 5",
    "postgres bad-plan --takes 1m30s, 1m30s, 3000ms"
  })
  void onlyASizeThatTheRecordStatesIsReplaced(String command, String forErrors, String forLatency) {
    Duration work = Duration.ofMillis(10);
    Mechanism fault = fault("web", command);

    assertThat(fault.sizedFor(new Severity.Errors(0.4), work).size()).contains(forErrors);
    assertThat(fault.sizedFor(new Severity.Latency(Duration.ofSeconds(3)), work).size())
        .contains(forLatency);
  }

  @Test
  void theDefaultStatusIsWrittenOnlyToReplaceAnother() {
    Mechanism fault = fault("web", "service fail --service web --share 5%");

    assertThat(fault.withStatus(500)).isEqualTo(fault);
    assertThat(fault.withStatus(503).withStatus(500).command()).endsWith("--share 5% --status 500");
  }

  @ParameterizedTest
  @CsvSource({
    "host memory-leak --rate 24MiB/s --nodes web-0, --rate 2MiB/s --nodes web-0",
    "service certificate --service web --expires-in 0s, --expires-in 30m",
    "service certificate --service web --expires-in 5d, --expires-in 5d"
  })
  void aSlowCauseIsStretched(String command, String end) {
    assertThat(fault("web", command).leadingUp(Duration.ofMinutes(30)).command()).endsWith(end);
  }

  @ParameterizedTest
  @CsvSource({
    "web, service release --service web --fail 5%, ROLLBACK",
    "web, kube break --object deployment/web --with memory-limit, ROLLBACK",
    "web, kube break --object deployment/web --with stale-secret, RESTART",
    "web, kube break --object deployment/web --with deletion,",
    "web, node pause --nodes web-1, RESTART",
    "web-api, node pause --nodes web-api-1,",
    "web-api, service release --service web-api --fail 5%,",
    "web, workload --factor 5, SCALING",
    "postgres, node crash --nodes postgres-0, FAILOVER",
    "postgres, node crash --nodes postgres-1,"
  })
  void aResponseAtTheAffectedServiceEndsOnlySomeFaults(
      String component, String command, @Nullable Ending remedy) {
    Remedies remedies = new Remedies(fault(component, command), "web");

    assertThat(Stream.of(Ending.values()).filter(remedies::include))
        .isEqualTo(Stream.ofNullable(remedy).toList());
  }

  private static Mechanism fault(String component, String command) {
    return new Mechanism(
        "fault", "", component, "chaos " + command, Optional.empty(), Duration.ofMinutes(10));
  }
}
