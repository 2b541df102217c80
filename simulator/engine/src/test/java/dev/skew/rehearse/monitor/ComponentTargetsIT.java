package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.MetricPresets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComponentTargetsIT {

  private static final String SHOP =
      """
      name: shop
      duration: 40s
      monitoring:
        scrape_interval: 5s
        jobs: { service: "${service}" }
        metrics: [micrometer, prometheus, grpc, kafka, rabbitmq, sqs, sidekiq, celery, bullmq, redis, prom-client, jvm, haproxy]
      topology:
        nodes:
          - { role: service, service: ingress }
          - { role: service, service: web }
          - { role: service, service: cache }
          - { role: service, service: emails }
          - { role: service, service: mailer }
          - { role: service, service: payments }
          - { role: service, service: prober, count: 2 }
          - { role: mysql }
          - { role: client }
      services:
        graph:
          - { name: ingress, ingress: { host: shop.example.com, certificateExpiresIn: 9d, routes: [{ path: /, to: web }] } }
          - name: web
            heap: 256MiB
            endpoints:
              - { name: GET /, statuses: { 404: 1% }, calls: [{ to: mysql, cachedIn: cache }] }
              - { name: POST /orders, calls: [payments, emails, mysql] }
            jobs: [{ name: export, every: 10s, work: 1s }]
          - { name: cache, cache: { keys: 100 }, maxMemory: 32MiB }
          - { name: emails, messageQueue: { consumer: mailer } }
          - { name: mailer, runtime: nodejs }
          - { name: payments, external: { rateLimit: 100/s } }
          - { name: prober, probes: [{ url: "https://shop.example.com", interval: 5s }] }
        edges: [{ from: web, to: mysql, pool: 2 }]
      workloads: [{ name: users, target: services, start: 2s, open: { rate: 5/s } }]
      """;

  private static final ScrapedScenario HEALTHY = ScrapedScenario.of(SHOP);

  @Test
  void eachProbeIsATargetWithItsUrl() {
    assertThat(
            HEALTHY.series(
                "probe_success{job=\"blackbox\",instance=\"https://shop.example.com\"} == 1", 40))
        .extracting(each -> each.get("prober"))
        .containsExactlyInAnyOrder("prober-0", "prober-1");
    assertThat(HEALTHY.series("{job=\"blackbox\",__name__!~\"up|(probe|scrape)_.*\"}", 40))
        .isEmpty();
    assertThat(HEALTHY.series("probe_success{job!=\"blackbox\"}", 40)).isEmpty();
  }

  @Test
  void anExternalServiceIsNoTargetNodeOrPod() {
    assertThat(RunCoverage.series(HEALTHY.monitoring()))
        .noneMatch(
            each ->
                Stream.of("instance", "node", "pod", "deployment")
                    .anyMatch(label -> each.get(label).startsWith("payments")))
        .anyMatch(each -> each.get("server_address").equals("payments"));
  }

  @Test
  void onlyApplicationServersHaveSidecarsAndDataStoresBypassThem() {
    assertThat(HEALTHY.series("count by (job) ({__name__=~\"(envoy|resilience4j)_.*\"})", 40))
        .extracting(each -> each.get("job"))
        .containsExactlyInAnyOrder("web", "mailer");
    assertThat(HEALTHY.series("{envoy_cluster_name=\"mysql\"}", 40)).isEmpty();
  }

  @Test
  void everyMetricOfEveryPresetIsExported() {
    List<String> names =
        HEALTHY.series("{job!=\"\"}", 40).stream().map(Labels::metric).distinct().toList();

    assertThat(
            MetricPresets.NAMES.stream()
                .filter(name -> !name.equals("haproxy-exporter"))
                .flatMap(name -> MetricPresets.bindingsOf(name).stream())
                .filter(
                    each -> !each.name().matches(".*sidekiq.*failed.*")) // with their first event
                .flatMap(each -> each.sampleNames().stream()))
        .isSubsetOf(names);
  }

  @Test
  void aWorkerThatExportsItsQueueCannotBeScrapedWhileTheServerIsFrozen() {
    ScrapedScenario run =
        ScrapedScenario.of(
            SHOP.replace("bullmq,", "{ preset: bullmq, services: [mailer] },")
                + "timeline: [{ at: 20s, fault: chaos node pause --nodes emails-0 }]");

    assertThat(run.series("bullmq_job_count{queue='emails', state='waiting'}", 19))
        .extracting(each -> each.get("job"))
        .containsExactly("mailer");
    assertThat(run.series("up == 0", 40))
        .extracting(each -> each.get("job"))
        .containsExactlyInAnyOrder("emails", "mailer");
  }

  @Test
  void aHeapHasOnlyTheNamesOfItsRuntime() {
    assertThat(HEALTHY.series("jvm_memory_used_bytes", 40))
        .extracting(each -> each.get("job"))
        .containsExactly("web");
    assertThat(HEALTHY.series("nodejs_heap_size_used_bytes", 40))
        .extracting(each -> each.get("job"))
        .containsExactly("mailer");
  }

  @Test
  void theSeparateHaproxyExporterLabelsByKind() {
    ScrapedScenario run = ScrapedScenario.of(SHOP.replace("haproxy]", "haproxy-exporter]"));

    assertThat(
            run.series("{__name__=~\"haproxy_.*\", proxy=\"\"}", 40).stream().map(Labels::metric))
        .containsAll(
            MetricPresets.bindingsOf("haproxy-exporter").stream()
                .map(each -> each.name())
                .toList());
  }

  @Test
  void aHealthyRunAnticipatesTheSeriesOfFailures() {
    Set<Labels> anticipated = new HashSet<>(RunCoverage.series(HEALTHY.monitoring()));
    ScrapedScenario failing =
        ScrapedScenario.of(
            SHOP
                + """
                timeline:
                  - { at: 3s, for: 5s, fault: chaos service fail --service mailer }
                  - { at: 5s, for: 5s, fault: chaos service fail --service payments }
                  - { at: 10s, for: 5s, fault: chaos node pause --nodes mysql-0 }
                  - { at: 15s, fault: "chaos node crash --kind kill --nodes mysql-0,cache-0,emails-0" }
                  - { at: 30s, fault: chaos node crash --kind kill --nodes web-0 }
                """);

    assertThat(
            failing.series("last_over_time({job=~\"web|ingress|mailer|cache|blackbox\"}[1m])", 40))
        .anyMatch(each -> each.get("status").equals("502"))
        .anyMatch(each -> each.get("error_type").equals("timeout"))
        .filteredOn(each -> !anticipated.contains(each) && !each.metric().startsWith("envoy_"))
        .isEmpty();
  }
}
