package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.kubectl.KubectlCommand;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubectlEquivalentsIT {
  @ParameterizedTest
  @CsvSource({
    "set env deploy/web A=x/y, true, configure --service web --set A=x/y",
    "set env deployments.apps web A=1, true, configure --service web --set A=1",
    "set env -c app deploy web A=1, false, configure --service web --set A=1",
    "set env deploy/web A=1 B=, false, configure --service web --set A=1",
    "set env deploy/web A-, false, rollback --service web --variable A",
    "set image deploy/web app=app:v2.0.0 --record, false, release --service web --version v2.0.0",
    "set image deploy/web, false, release --service web --version VERSION",
    "-n shop set env deploy/web A=1, false,",
    "set env sts/web A=1, false,",
    "set env deploy, false,",
    "set, false,"
  })
  void aChangeIsExactOnlyIfNothingIsLost(String line, boolean isExact, String equivalent) {
    KubectlCommand command =
        KubectlCommand.parse(List.of(("kubectl " + line).split(" "))).orElseThrow();
    Optional<String> expected = Optional.ofNullable(equivalent).map("chaos service "::concat);

    assertThat(KubectlEquivalents.of(command)).isEqualTo(expected);
    assertThat(KubectlEquivalents.exact(command)).isEqualTo(expected.filter(each -> isExact));
  }
}
