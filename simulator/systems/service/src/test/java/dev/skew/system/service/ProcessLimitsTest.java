package dev.skew.system.service;

import static dev.skew.world.meter.Signal.EVENT_LOOP_LAG;
import static dev.skew.world.meter.Signal.HEAP_MAX;
import static dev.skew.world.meter.Signal.HEAP_USED;
import static dev.skew.world.meter.Signal.INGRESS_DURATION;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap and the event loop of a process. */
class ProcessLimitsTest {

  private static final double MIB = 1 << 20;
  private static final String RELEASE = "chaos service release --service web --version v3.0.0 ";
  private static final String USERS = "start: 2s, open: { rate: 10/s }, requests: { timeout: 30s }";

  @Test
  void aLeakMakesNodeExitAndStartAgain() {
    try (ApplicationRun run = run("runtime: nodejs, heap: 116MiB")) {
      run.advanceTo(5).perform(RELEASE + "--exhaust-heap 20s");

      assertThat(run.advanceTo(15).value("web", HEAP_USED) / MIB).isBetween(62.0, 67.0);
      assertThat(run.advanceTo(27).cluster().isUp(web(run))).isFalse();
      assertThat(run.advanceTo(40).value("web", HEAP_USED) / MIB).isBetween(16.0, 45.0);
    }
  }

  @Test
  void aLeakStallsAJvmUntilItIsRolledBack() {
    try (ApplicationRun run = run("runtime: spring-boot, heap: 128MiB")) {
      run.advanceTo(5).perform(RELEASE + "--leak-memory 2MiB --duration 25s").advanceTo(15);

      assertThat(run.increase(29, "web", REQUEST_DURATION)).isZero();
      assertThat(run.value("web", HEAP_USED)).isEqualTo(128 * MIB);
      assertThat(run.increase(31, "web", REQUEST_DURATION, "200")).isGreaterThan(150);
    }
  }

  @ParameterizedTest
  @CsvSource({"exit, false", "stall, true"})
  void requestsInProgressCanFillTheHeap(String onFull, boolean survives) {
    try (ApplicationRun run =
        run("heap: 64MiB, requestMemory: 1MiB, work: 1s, onHeapFull: " + onFull)) {
      assertThat(run.advanceTo(10).value("web", REQUEST_DURATION, "500")).isZero();

      run.perform("chaos workload --factor 10 --duration 3s").advanceTo(15);

      assertThat(run.cluster().isUp(web(run))).isEqualTo(survives);
      assertThat(run.value("web", REQUEST_DURATION, "500") > 0).isEqualTo(survives);
    }
  }

  @ParameterizedTest
  @CsvSource({"spring-boot, 5, 1024", "nodejs, 5, 2048", "go, 5, 0", "spring-boot, 4, 0"})
  void aRuntimeSizesTheHeapByTheMachine(String runtime, int model, int mebibytes) {
    String sections = "hosts: { default: { memory: 4GiB } }\nmodel: " + model;
    try (ApplicationRun run =
        new ApplicationRun("web", services("runtime: " + runtime), USERS, sections)) {
      assertThat(run.advanceTo(3).value("web", HEAP_MAX)).isEqualTo(mebibytes * MIB);
    }
  }

  @Test
  void aBlockingEndpointDelaysTheOthers() {
    String services =
        "graph: [{ name: edge, ingress: { routes: [{ to: web }] } }, { name: web, runtime: nodejs, endpoints: [{ name: GET / }, { name: POST /, share: 10% }] }]";
    try (ApplicationRun run = new ApplicationRun("edge web", services, USERS)) {
      run.advanceTo(2).perform(RELEASE + "--block 500ms --endpoint 'POST /'").advanceTo(60);

      assertThat(run.shareAbove(100, "edge", INGRESS_DURATION, "GET")).isGreaterThan(0.3);
    }
  }

  @ParameterizedTest
  @CsvSource({"2500ms, 2", "10s, 0.01"})
  void aPercentileOfTheLagMissesRareBlocks(String every, double p99) {
    try (ApplicationRun run = run("runtime: nodejs")) {
      run.advanceTo(2).perform(RELEASE + "--duration 30s --block 2s --block-every " + every);

      assertThat(run.advanceTo(30).value("web", EVENT_LOOP_LAG, "p99")).isEqualTo(p99);
      assertThat(run.value("web", EVENT_LOOP_LAG, "max")).isEqualTo(2);
      assertThat(run.advanceTo(50).value("web", EVENT_LOOP_LAG, "max")).isEqualTo(0.01);
    }
  }

  @ParameterizedTest
  @CsvSource({
    RELEASE + "--block 1s, has no event loop",
    RELEASE + "--block 1s --block-every 1s, requires a shorter --block",
    RELEASE + "--exhaust-heap 1m, set its heap",
    "chaos service fill --service web, set its heap"
  })
  void aFaultWithoutAnEffectIsRefused(String command, String message) {
    String text =
        ApplicationRun.scenario("web", services("runtime: go"), USERS)
            + "timeline: [{ at: 1s, fault: %s }]".formatted(command);

    assertThatThrownBy(() -> ScenarioReader.read("test.yaml", text)).hasMessageContaining(message);
  }

  private static ApplicationRun run(String keys) {
    return new ApplicationRun("web", services(keys), USERS);
  }

  private static String services(String keys) {
    return "graph: [{ name: web, %s }]".formatted(keys);
  }

  private static NodeId web(ApplicationRun run) {
    return run.cluster().withRole("service").get(0);
  }
}
