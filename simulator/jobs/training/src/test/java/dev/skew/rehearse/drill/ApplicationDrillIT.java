package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.DrillOutcomeIT.at30s;
import static dev.skew.rehearse.drill.DrillOutcomeIT.outcome;
import static dev.skew.rehearse.drill.DrillOutcomeIT.play;
import static dev.skew.rehearse.drill.DrillOutcomeIT.scoreAfter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.system.service.SmallShop;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault of an application keeps a drill unresolved until it is repaired. */
class ApplicationDrillIT {
  private static final String SHOP = SmallShop.SCENARIO.replace("rate: 6/s", "rate: 3/s");

  @Tag("soak")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          poison --service emails                                  | poison emails          | chaos service skip --service emails
          certificate --service ingress --expires-in 0s            | certificate ingress    | chaos service certificate --service ingress --expires-in 90d
          configure --service web --set A=b --wrong route          | bad-setting web        | kubectl rollout undo deploy/web
          configure --service web --set ORDERS_TIMEOUT=1ms         | bad-setting web        | chaos service timeout --edge web:orders --to 2s
          release --service mailer --version v9.0.0 --fail 100%    | bad-release mailer     | kubectl rollout undo deploy/mailer
          pool-leak --service orders --share 100%                  | pool-exhaustion orders | chaos escalate --team application --nodes orders-0 --evidence connections
          dns --name orders                                        | dns orders             | chaos escalate --team network --nodes web-0 --evidence lookup
          """)
  void theRepairResolvesIt(String fault, String claim, String repair) throws Exception {
    PlayedDrill drill =
        play(
            at30s(SHOP, "chaos service " + fault), "35s claim " + claim + "\n40s " + repair + "\n");

    assertThat(drill.answers()).allMatch(each -> each.answer().exitCode() == 0);
    assertThat(drill.score().earned())
        .isNotEmpty()
        .allMatch(each -> each.mark().medal() == Medal.GOLD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          release --service mailer --version v9.0.0 --fail 100% | emails has a backlog of messages
          release --service orders --version v9.0.0 --fail 1%   | the jobs of orders can fail
          pool-leak --service orders --share 100%               | orders-0 has leaked connections
          """)
  void aProblemThatUsersMayNotSeeKeepsItOpen(String fault, String problem) throws Exception {
    Score score = scoreAfter(2, at30s(SHOP, "chaos service " + fault), "");

    assertThat(outcome(score).remaining()).contains(problem);
  }

  @ParameterizedTest
  @CsvSource({"config, bad-setting", "pool, pool-exhaustion"})
  void aTeamCanDrillItsOwnArchitecture(String cause, String faultClass) throws Exception {
    String both = BundledText.read(getClass(), "/application-cases/own-architecture.yaml");
    assertThat(TestScenarios.read(both).timeline()).hasSize(2);
    String scenario =
        both.lines()
            .filter(line -> !line.contains("cause:") || line.contains("cause: " + cause))
            .map(line -> line.replace("cause: " + cause + ", ", ""))
            .collect(Collectors.joining("\n"));

    Score score = scoreAfter(2, scenario, "90s claim " + faultClass + " orders\n");

    assertThat(score.claims()).singleElement().matches(Score.CheckedClaim::isCorrect);
    assertThat(outcome(score).remaining()).anyMatch(each -> each.contains("requests"));
  }
}
