package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.testkit.Checkout;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckJobTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMissingNameIsAFindingOnlyIfTheRulesAreForThisSystemAlone(boolean isExclusive)
      throws BadFileException {
    RuleFile rules =
        RuleFile.read(
            "rules.yml",
            "groups: [{name: g, rules: [{alert: Down, for: 5m, expr: 'up{job=\"billing\"} == 0'}]}]",
            RuleFile.Dialect.DEFAULT);
    Scenario system = ScenarioFile.read(Checkout.path("docs/example/system.yaml"), null).asSystem();

    CheckReport report =
        CheckJob.run(
            new CheckRequest(
                List.of(rules),
                system.monitoring(),
                Model.DEFAULT,
                Optional.of(new CheckRequest.OwnSystem(system, isExclusive)),
                true,
                Optional.empty(),
                List.of()));

    assertThat(report.findingsOf(rules))
        .filteredOn(each -> each.check().equals("missing-name"))
        .extracting(each -> each.isNote())
        .containsExactly(!isExclusive);
  }
}
