package dev.skew.conformance.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.conformance.application.Outcome.Firing;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The exact alerts of the Spring Boot application, as earlier runs of the real one gave them. */
class SpringAlertsIT {

  private static final String FREEZE = "chaos node pause --nodes postgres-0 --duration 2m";

  @ParameterizedTest
  @ValueSource(strings = {FREEZE, "chaos unit stop --nodes postgres-0 --duration 2m"})
  void withoutItsDatabaseTheApplicationsOwnErrorAlertResolves(String fault) throws Exception {
    Map<String, Firing> alerts = alerts("", new Fault.Entry(0, fault));

    assertThat(alerts)
        .containsOnlyKeys(
            "AppErrors",
            "BackendDown",
            "EdgeErrors",
            "PoolPending",
            "PoolTimeouts",
            "ServerDown",
            "SlowP99",
            "TrafficDrop");
    assertThat(firing(alerts, "ServerDown").from()).isBetween(40, 50);
    assertThat(firing(alerts, "TrafficDrop").from()).isBetween(80, 90);
    // It takes 20 s longer if a request had to wait for a thread, as one real run showed.
    assertThat(firing(alerts, "AppErrors").to())
        .isBetween(95, 125)
        .isLessThan(firing(alerts, "BackendDown").to());
  }

  @Test
  void withAShallowCheckTheScrapesFailAndTheAlertsOnPoolsAndThreadsStaySilent() throws Exception {
    assertThat(alerts("health: { calls: [] }", new Fault.Entry(0, FREEZE)))
        .containsKeys(
            "AppErrors", "BackendDown", "EdgeErrors", "PoolTimeouts", "SlowP99", "TrafficDrop")
        .doesNotContainKeys("PoolPending", "ThreadsBusy");
  }

  @Test
  void aMemoryLeakFiresTheRecordedAlertsButNotThatOnTheHeap() throws Exception {
    Outcome real =
        Objects.requireNonNull(Outcome.read(Stack.SPRING_BOOT.recorded()).get("memory-leak"));
    String leak =
        "chaos service release --service orders --version v3.0.0 --duration 2m --leak-memory %dKiB"
            .formatted(Stack.SPRING_BOOT.leakKibibytes);

    assertThat(alerts("", new Fault.Entry(0, leak))).containsOnlyKeys(real.alerts().keySet());
  }

  @Tag("soak")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          service slow --service payments --factor 100                  | AppErrors EdgeErrors PaymentCallsFailing SlowP99
          node crash --kind kill --nodes payments-0                     | AppErrors EdgeErrors InstanceDown PaymentCallsFailing
          node crash --kind kill --nodes orders-0                       | InstanceDown ServerDown
          service release --service orders --version v3.0.0 --fail 30%  | AppErrors EdgeErrors
          """)
  void aFaultOfAServiceFiresItsAlerts(String fault, String names) throws Exception {
    assertThat(alerts("", new Fault.Entry(0, "chaos " + fault + " --duration 2m")))
        .containsOnlyKeys(names.split(" ", -1));
  }

  @Tag("soak")
  @Test
  void onlyASlowRollingRestartFiresAlerts() throws Exception {
    assertThat(restart(40, 30)).containsOnlyKeys("InstanceDown", "ServerDown");
    assertThat(restart(11, 11)).isEmpty();
  }

  private static Map<String, Firing> restart(int firstSeconds, int secondSeconds) throws Exception {
    return alerts(
        "",
        new Fault.Entry(0, "chaos node restart --nodes orders-0 --down " + firstSeconds + "s"),
        new Fault.Entry(55, "chaos node restart --nodes orders-1 --down " + secondSeconds + "s"));
  }

  private static Map<String, Firing> alerts(String setting, Fault.Entry... timeline)
      throws Exception {
    Fault fault = new Fault("variant", 0, lab -> {}, lab -> {}, List.of(timeline));
    String orders = "- name: orders\n";
    return Prediction.predict(
            Stack.SPRING_BOOT,
            fault,
            Prediction.scenario(
                Stack.SPRING_BOOT, fault, text -> text.replace(orders, orders + setting.indent(6))))
        .alerts();
  }

  private static Firing firing(Map<String, Firing> alerts, String name) {
    return Objects.requireNonNull(alerts.get(name), name);
  }
}
