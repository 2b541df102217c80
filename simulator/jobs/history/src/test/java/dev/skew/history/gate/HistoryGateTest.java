package dev.skew.history.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.PressHistory;
import dev.skew.history.threshold.HistoryStudy;
import dev.skew.history.threshold.Studies;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HistoryGateTest {
  @Test
  void underAnyRoutingADelayIncludesTheWaitForTheNotification() throws Exception {
    HistoryStudy study =
        Studies.study(
            Studies.rules(
                "alert: A, expr: 'rate(http_requests_total{status=\"500\"}[2m]) > 0.05', labels: {severity: critical}"),
            PressHistory.traffic().request(List.of()));
    Requirement delay = Requirement.parse("p95-delay<=70s").get(0);

    assertThat(Stream.of(false, true))
        .flatMap(
            isRouted ->
                new HistoryGate(study, new Gate(List.of(delay), isRouted, false, false, true))
                    .evaluate(delay))
        .map(each -> each.measured() + " " + each.status())
        .containsExactly("1:30 NOT_MET", "1:30 NOT_MET");
  }
}
