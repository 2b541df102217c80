package dev.skew.system.postgres.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.postgres.PostgresRun;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeersTest {

  @ParameterizedTest
  @CsvSource({
    "node crash --kind power, timed out. (connect timeout=2)",
    "node crash --kind kill, [Errno 111] Connection refused",
    "postgres freeze-patroni, Read timed out. (read timeout=2)"
  })
  void theLogTellsWhyARequestFailed(String fault, String cause) {
    try (PostgresRun run = PostgresRun.withPatroni("patroni: { failsafeMode: true }")) {
      run.chaos(fault + " --nodes postgres-0").advance(45);

      assertThat(run.log(1))
          .filteredOn(line -> line.startsWith("Request failed to postgres-0"))
          .isNotEmpty()
          .allMatch(line -> line.contains(cause));
    }
  }
}
