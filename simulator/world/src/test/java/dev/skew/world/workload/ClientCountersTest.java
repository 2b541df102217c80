package dev.skew.world.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCountersTest {

  @ParameterizedTest
  @CsvSource({
    "true, FAILED, ERROR 1290: read only, 1",
    "true, UNKNOWN, write timeout, 1",
    "true, FAILED, compare failed: 0 rows affected, 0",
    "true, OK, '', 0",
    "false, FAILED, ERROR 1290: read only, 0"
  })
  void anErrorIsNoSuccessAlthoughItsProtocolNamesNoFailures(
      boolean reportsEveryError, Outcome outcome, String error, long failures) {
    ClientCounters counters = new ClientCounters(Optional.empty(), reportsEveryError);

    counters.onResponse(
        1_000, new ClientResponse(1, outcome, List.of(), "", 0, error), /* isFailure= */ false);

    assertThat(counters.failed().count()).isEqualTo(failures);
    assertThat(counters.served().count()).isEqualTo(1 - failures);
  }
}
