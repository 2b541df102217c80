package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The draft of a real Node.js stack, from its files and a dump of its healthy series. */
class InitNodeStackTest {

  private static final Path TEAM = Checkout.testResource("wiring", "node-stack/team");
  private static final Path DUMP = Checkout.testResource("wiring", "node-stack/healthy.om");

  private final InitProject project;

  InitNodeStackTest(@TempDir Path directory) {
    project = new InitProject(directory);
  }

  @Test
  void theDraftHasItsRoutesRolesAndMetrics() throws IOException {
    project.init(TEAM.toString(), DUMP.toString());

    assertThat(project.scenario())
        .contains(
            "GET /events/{id}",
            "runtime: nodejs",
            "heap: 256MiB",
            "maxMemory: 32MiB",
            "evicts: false")
        .contains(
            "name: redis-cache, partOf: redis, cache: { hitRatio: 90% }", "cachedIn: redis-cache")
        .containsPattern("GET /bookings, share: 2\\S+, calls: \\[postgres]")
        .containsPattern("POST /bookings, share: 2\\S+, calls: \\[postgres, pricing, redis]")
        .contains("monitoringServers: { prometheus: [local], alertmanager: [local] }")
        .contains("restart: { delay: 100ms }")
        .doesNotContain("ttl:", "health:", "timeout: 3s");
    assertThat(project.profile())
        .contains("up_metric: nginx_up", "up_metric: redis_up")
        .doesNotContain("redis_target_scrape");
    assertThat(project.query("count(pg_pool_waiting_count{job='api'})")).isEqualTo(2);
    assertThat(project.query("count(nodejs_eventloop_lag_p99_seconds)")).isEqualTo(4);
    assertThat(
            project.query("count(bullmq_job_count{job='worker', queue='emails', state='waiting'})"))
        .isEqualTo(1);
  }

  @Test
  void theRateOfGetsShowsWhichEndpointIsCached() throws IOException {
    String gets =
        """
        # TYPE redis_commands counter
        redis_commands_total{instance="redis-exporter:9121",job="redis",cmd="get"} 250 1798719319
        redis_commands_total{instance="redis-exporter:9121",job="redis",cmd="get"} 1280 1798719619
        # EOF""";

    project.init(
        TEAM.resolve("compose.yaml").toString(),
        project.write("dump.om", Files.readString(DUMP).replace("# EOF", gets)));

    assertThat(project.scenario())
        .containsOnlyOnce("cachedIn")
        .containsPattern("events.*cachedIn: redis-cache");
  }

  @Test
  void aRateThatFitsTwoEndpointsStaysOnTheEdge() throws IOException {
    String withoutDurations = Files.readString(DUMP).replaceAll("(?m)^\\w+_sum.*\n", "");

    project.init(
        TEAM.resolve("compose.yaml").toString(), project.write("dump.om", withoutDurations));

    assertThat(project.scenario()).contains("to: pricing, share: 21");
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS=-Xmx1g, java -jar a.jar, 1024MiB",
    "JAVA_TOOL_OPTIONS=-Xmx1g, java -Xmx512M -jar a.jar, 512MiB",
    "MAVEN_OPTS=-Xmx1g, node --max_old_space_size=300 a.js, 300MiB"
  })
  void theOptionThatTakesEffectLimitsTheHeap(String variable, String command, String heap)
      throws IOException {
    project.init(
        project.write(
            "compose.yaml",
            "services: { web: { build: ., environment: [%s], command: %s } }"
                .formatted(variable, command)));

    assertThat(project.scenario()).contains("heap: " + heap);
  }
}
