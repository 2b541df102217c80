package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.setup.InitProject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drafts scenarios from the API and the own page of a real Prometheus. */
class InitPrometheusIT {

  private final Path directory;

  InitPrometheusIT(@TempDir Path directory) {
    this.directory = directory;
  }

  /** The last half hour, and some minutes more so that the test can take its time. */
  private static String dump() {
    Map<String, Integer> perSecond = new LinkedHashMap<>();
    for (String target :
        List.of(
            "job=\"shop\",namespace=\"prod\",instance=\"a\"",
            "job=\"shop\",namespace=\"prod\",instance=\"b\"",
            "job=\"other\",namespace=\"test\",instance=\"c\"")) {
      perSecond.put("shop_requests_total{" + target + ",status=\"200\"}", 99);
      perSecond.put("shop_requests_total{" + target + ",status=\"503\"}", 1);
      perSecond.put("shop_request_seconds_bucket{" + target + ",le=\"0.1\"}", 50);
      perSecond.put("shop_request_seconds_bucket{" + target + ",le=\"0.3\"}", 99);
      perSecond.put("shop_request_seconds_bucket{" + target + ",le=\"+Inf\"}", 100);
      perSecond.put("shop_request_seconds_count{" + target + "}", 100);
      perSecond.put("shop_request_seconds_sum{" + target + "}", 12);
      perSecond.put("up{" + target + "}", 0);
    }
    perSecond.put("mysql_up{job=\"mysqld\",instance=\"d\"}", 0);
    long start = Instant.now().getEpochSecond() - 1800;
    StringBuilder dump = new StringBuilder();
    perSecond.forEach(
        (series, rate) -> {
          for (int second = 0; second < 2400; second += 30) {
            dump.append(series + " " + (1 + rate * second) + " " + (start + second) + "\n");
          }
        });
    return dump + "# EOF\n";
  }

  /** Three minutes of a service with a sidecar. */
  private static String youngDump() {
    String mesh =
        "istio_requests_total{job=\"envoy\",instance=\"a\",namespace=\"mesh\",source_workload=\"web\","
            + "source_workload_namespace=\"prod\",destination_workload=\"api\",reporter=\"%s\"}";
    String own = "shop_request_seconds_%s{job=\"web\",instance=\"a\"%s}";
    Map<String, Integer> perSecond = new LinkedHashMap<>();
    perSecond.put(mesh.formatted("source"), 15);
    perSecond.put(mesh.formatted("destination"), 15);
    perSecond.put(own.formatted("bucket", ",le=\"0.1\""), 0);
    perSecond.put(own.formatted("bucket", ",le=\"0.3\""), 30);
    perSecond.put(own.formatted("bucket", ",le=\"+Inf\""), 30);
    perSecond.put(own.formatted("count", ""), 30);
    perSecond.put(own.formatted("sum", ""), 6);
    long start = Instant.now().getEpochSecond() - 180;
    StringBuilder dump = new StringBuilder();
    perSecond.forEach(
        (series, rate) -> {
          for (int second = 0; second <= 180; second += 15) {
            dump.append(series + " " + rate * (1000 + second) + " " + (start + second) + "\n");
          }
        });
    return dump + "# EOF\n";
  }

  @Test
  void aYoungServerGivesTheFullRates() throws Exception {
    RealTools.require("prometheus", "promtool");
    InitProject project = new InitProject(directory.resolve("young"));
    Path dump = Files.writeString(directory.resolve("dump.om"), youngDump());

    try (RealPrometheus server = RealPrometheus.startOnDump(dump, directory)) {
      project.matching("namespace=prod").init(server.url());
    }

    assertThat(project.scenario())
        .contains("rate: 30/s", "p50: 199ms", "only time with samples: istio_* (3m), web (3m)")
        .doesNotContain("envoy");
  }

  @Test
  void readsItsApiAndItsPage() throws Exception {
    RealTools.require("prometheus", "promtool");
    InitProject api = new InitProject(directory.resolve("api"));
    InitProject page = new InitProject(directory.resolve("page"));
    Path dump = Files.writeString(directory.resolve("dump.om"), dump());

    try (RealPrometheus server = RealPrometheus.startOnDump(dump, directory)) {
      String url = server.url().replace("//", "//ann:hunter2@");
      assertThat(api.matching("namespace=prod").init(url))
          .contains("1 Prometheus server", "shop -> mysql")
          .doesNotContain("hunter2", "other");
      assertThat(page.init(url + "/metrics")).contains("1 metrics page").doesNotContain("hunter2");
    }

    assertThat(api.scenario())
        .contains(
            "service: shop, count: 2", "rate: 200/s", "errors: 1%", "p50: 98.2ms, p99: 295ms");
    assertThat(api.profile())
        .contains(
            "scrape_interval: 1m",
            "mysql: { job_name: mysqld, source: measured }",
            "namespace: prod")
        .contains("buckets: [0.1, 0.3]");
    assertThat(page.profile()).contains("prometheus_http_requests_total", "code: '${status}'");
    api.assertPasses();
  }
}
