package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.PlannedScenarios;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.Plans;
import dev.skew.rehearse.tune.RoutineEvent;
import dev.skew.world.fault.TimelineEntry;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The built-in alerts in the application of the tuning plan. */
class ApplicationAlertsIT {

  private static final long MINUTE = 60_000;
  private static final PlannedSystem PLAN = Plans.about(PlannedSystem.Subject.APPLICATION);

  private static Scenario scenario(String fault) {
    return PlannedScenarios.of(PLAN, fault, new PlanTiming(0, 3 * MINUTE, 8 * MINUTE, 0)).read();
  }

  /** The names of the alerts that fired, with an exclamation mark for a page. */
  private static String fired(Scenario scenario) {
    List<RuleGroup> rules =
        Model.DEFAULT.rules().stream()
            .filter(each -> each.file().equals("applications.yml"))
            .toList();
    return ScrapedScenario.of(scenario, rules).monitoring().episodes().stream()
        .filter(each -> each.firedAtMillis().isPresent())
        .map(each -> each.alertName() + (each.labels().get("severity").equals("page") ? "!" : ""))
        .distinct()
        .sorted()
        .collect(Collectors.joining(" "));
  }

  @Test
  void nothingFiresAtTheStartOrDuringADeploy() {
    Scenario healthy = scenario("app-errors");
    List<TimelineEntry> deploy = RoutineEvent.DEPLOY.draw(healthy, 1, 0).entries();

    assertThat(deploy).hasSize(4); // two instances are drained and restarted
    assertThat(fired(healthy.withTimeline(deploy))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "app-certificate-expired, IngressCertificateExpired! ProbeFailing!",
    "app-pool-leak, ConnectionPoolExhausted ErrorBudgetBurn! ScheduledJobFailing ScheduledJobStale ServiceErrorBudgetBurn"
  })
  void aFaultPagesOnlyIfUsersNoticeIt(String fault, String alerts) {
    assertThat(fired(scenario(fault))).isEqualTo(alerts);
  }

  @Tag("soak")
  @ParameterizedTest
  @CsvSource({
    "app-errors, ErrorBudgetBurn! ScheduledJobFailing ServiceErrorBudgetBurn",
    "app-slow, LatencyBudgetBurn! ServiceLatencyBudgetBurn",
    "app-backends-down, ErrorBudgetBurn ErrorBudgetBurn! NoHealthyBackend! ProbeFailing! ScheduledJobStale",
    "app-certificate-expiring, IngressCertificateExpiring",
    "app-database-down, DependencyFailing ErrorBudgetBurn! ScheduledJobFailing ScheduledJobStale ServiceErrorBudgetBurn",
    "app-cache-cold, CacheHitRatioDropped",
    "app-rate-limited, DependencyFailing DependencyRateLimiting ErrorBudgetBurn! ServiceErrorBudgetBurn",
    "app-poison-messages, QueueDeadLetters QueueMessagesOld",
    "app-consumer-down, QueueMessagesOld QueueWithoutConsumers"
  })
  void theOtherFaultsFireTheirAlerts(String fault, String alerts) {
    assertThat(fired(scenario(fault))).isEqualTo(alerts);
  }
}
