package dev.skew.observe.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromptOnlyTest {

  @ParameterizedTest
  @CsvSource({
    "ErrorBudgetBurn, page, true",
    "ProbeFailing, critical, true",
    "ErrorBudgetBurn, warn, false",
    "DeploymentDown, page, false"
  })
  void onlyUrgentAlertsOfTheListPage(String name, String severity, boolean pages) {
    Routing routing = Routing.promptOnly(List.of("ErrorBudgetBurn", "ProbeFailing", "odd\"$[name"));
    Labels alert = Labels.of("alertname", name, "severity", severity);

    assertThat(PagingPolicy.whyNotPaging(routing, alert).isEmpty()).isEqualTo(pages);
    assertThat(routing.undelivered(alert, 0, List.of())).isEmpty();
  }
}
