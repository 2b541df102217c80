package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Applications;
import dev.skew.rehearse.shell.Applications.End;
import dev.skew.rehearse.shell.HttpService.Response;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManualResultTest {
  @Test
  void answersKeepTheTextThatTracesHash() {
    assertThat(new ManualResult(End.ANSWERED, 503, true).answer(1_200_999))
        .isEqualTo("503 from the proxy after 1200us");
    assertThat(ManualResult.TIMEOUT.answer(5_000)).isEqualTo("timeout after 5us");
  }

  @Test
  void theShellReadsEveryResultBack() {
    for (ManualResult result :
        List.of(
            ManualResult.REFUSED,
            ManualResult.CLOSED,
            ManualResult.TIMEOUT,
            new ManualResult(End.ANSWERED, 200, false))) {
      assertThat(ManualResult.read(result.answer(7_000)))
          .contains(
              new Applications.Reply(result.end(), new Response(result.status(), "", ""), 7_000));
    }
  }

  @Test
  void aRefusalOfTheCommandIsNoResult() {
    assertThat(ManualResult.read("web-9 is not a node")).isEmpty();
  }
}
