package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.service.ServiceEvent;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error that a caller logs when it cannot connect. */
class ConnectionErrorsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mysql | network partition --nodes web-0 --peers mysql-0 | connection timed out
          mysql | node crash --kind power --nodes mysql-0         | connection timed out
          mysql | node crash --kind kill --nodes mysql-0          | connection refused
          api   | network partition --nodes web-0 --peers api-0   | connection timed out
          api   | node crash --kind kill --nodes api-0            | ''
          """)
  void droppedPacketsAreATimeoutAndNoRefusal(String callee, String fault, String error) {
    String services =
        "graph: [{ name: web, runtime: go }, { name: api }]\nedges: [{ from: web, to: %s }]"
            .formatted(callee);
    try (ApplicationRun run =
        new ApplicationRun("web api mysql", services, "start: 10s, open: { rate: 1/s }")) {
      Set<String> errors = new TreeSet<>();
      run.cluster()
          .trace()
          .on(ServiceEvent.AttemptEnded.class, (at, ended) -> errors.add(ended.detail()));

      run.advanceTo(5).perform("chaos " + fault).advanceTo(150);

      assertThat(errors).containsExactly(error);
    }
  }
}
