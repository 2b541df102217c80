package dev.skew.system.service;

import static dev.skew.world.meter.Signal.INGRESS_SERVER_RESPONSES;
import static dev.skew.world.meter.Signal.POOL_ACTIVE;
import static dev.skew.world.meter.Signal.POOL_IDLE;
import static dev.skew.world.meter.Signal.POOL_MAX;
import static dev.skew.world.meter.Signal.POOL_PENDING;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Objects;

/** Compares what an application's pools, its database and its ingress report during faults. */
final class ApplicationViews {

  /** The fault that takes connections without using them. */
  static final String LEAK = "service pool-leak --service web --share 20%";

  /** The fault during which nobody can ask the database. */
  static final String FREEZE = "node pause --nodes postgres-0";

  private static final List<String> INSTANCES = List.of("web-0", "web-1");
  private static final int FAULT_SECONDS = 8;

  private final ApplicationRun run;
  private int second = 10;

  private ApplicationViews(ApplicationRun run) {
    this.run = run;
  }

  /**
   * Injects faults one after the other. None may restart a service, which would reset its counters.
   */
  static void assertAgreement(String runtime, boolean isSampled, List<String> faults) {
    String services =
        """
        graph:
          - { name: edge, ingress: { routes: [{ to: web }] } }
          - { name: web, runtime: %s, endpoints: [{ name: POST /items, calls: [postgres] }] }
        edges: [{ from: web, to: postgres, timeout: 3s, retry: { attempts: 0 }, pool: { size: 6, wait: 2s } }]
        """
            .formatted(runtime);
    String users =
        "start: 3s, open: { rate: 40/s%s }, requests: { timeout: 70s }"
            .formatted(isSampled ? ", sample: 8/s" : "");
    try (ApplicationRun run =
        new ApplicationRun(
            "edge web*2 postgres", services, users, "postgres: { patroni: { enabled: false } }")) {
      ApplicationViews views = new ApplicationViews(run.advanceTo(10));
      faults.forEach(views::watch);
      views.settle();
    }
  }

  private void watch(String fault) {
    run.perform("chaos %s --duration %ds".formatted(fault, FAULT_SECONDS));
    double waitedOn = 0;
    double busy = 0;
    for (int i = 1; i <= FAULT_SECONDS; i++) {
      run.advanceTo(++second);
      for (String instance : INSTANCES) {
        List<Backend> sessions = sessions(instance);
        assertThat((double) sessions.size())
            .as("sessions of %s at %d s", instance, second)
            .isLessThanOrEqualTo(run.value(instance, POOL_MAX));
        if (i > 1 && i < FAULT_SECONDS && run.value(instance, POOL_PENDING) > 0) {
          waitedOn += run.value(instance, POOL_ACTIVE);
          busy += sessions.stream().filter(each -> each.state() == Backend.State.ACTIVE).count();
        }
      }
    }
    if (!fault.equals(LEAK) && !fault.equals(FREEZE)) {

      assertThat(busy)
          .as("busy sessions behind full pools until %d s", second)
          .isGreaterThanOrEqualTo(0.7 * waitedOn);
    }
    second += 2;
    run.advanceTo(second);
  }

  /** Lets the system recover and the traffic end, so that nothing is in flight. */
  private void settle() {
    run.advanceTo(second + 20).perform("chaos workload --factor 0").advanceTo(second + 30);
    for (String instance : INSTANCES) {
      assertThat(sessions(instance))
          .as("sessions of %s", instance)
          .hasSize((int) (run.value(instance, POOL_ACTIVE) + run.value(instance, POOL_IDLE)));
      for (String status : List.of("200", "500", "503")) {
        assertThat(run.value("edge", INGRESS_SERVER_RESPONSES, instance, status))
            .as("responses of %s with status %s", instance, status)
            .isEqualTo(run.value(instance, REQUEST_DURATION, "/items", status));
      }
    }
  }

  private List<Backend> sessions(String instance) {
    PostgresDeployment database = run.cluster().find(PostgresDeployment.class).orElseThrow();
    return database.servers().postgres(database.members().get(0)).stream()
        .flatMap(server -> server.backends().all().stream())
        .filter(each -> Objects.equals(each.client().map(NodeId::name).orElse(null), instance))
        .toList();
  }
}
