package dev.skew.system.postgres.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.system.postgres.PostgresRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresEndpointsTest {

  @ParameterizedTest
  @CsvSource({"V6, proxy, write connection refused", "V6, driver, write ok", "V5, proxy, write ok"})
  void aProxyRefusesWritesUntilItHasAnotherPrimary(Model model, String routing, String write) {
    try (PostgresRun run = PostgresRun.withPatroni(model, "routing: " + routing, "")) {
      run.chaos("postgres freeze-patroni").advance(10);

      assertThat(run.resultsWithin(5)).containsExactly("read ok", write);
      assertThat(run.advance(35).resultsWithin(5)).containsExactly("read ok", "write ok");
    }
  }

  @Test
  void aProxyRefusesReadsThatHaveNoStandbyEither() {
    try (PostgresRun run = PostgresRun.withPatroni("routing: proxy")) {
      run.chaos("node crash --nodes postgres-1,postgres-2").advance(5);
      assertThat(run.resultsWithin(5)).containsExactly("read ok", "write ok");

      run.chaos("postgres freeze-patroni").advance(10);

      assertThat(run.resultsWithin(5))
          .containsExactly("read connection refused", "write connection refused");
    }
  }
}
