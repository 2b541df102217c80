package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.MetricPresets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProductPresetsIT {
  private static final ScrapedScenario RUN =
      ScrapedScenario.of(
          """
          name: shop
          duration: 70s
          monitoring:
            scrape_interval: 5s
            metrics:
              - { preset: kafka, services: [events] }
              - { preset: rabbitmq, services: [emails] }
              - { preset: sqs, services: [emails] }
              - { preset: celery, services: [emails] }
              - { preset: sidekiq, services: [mailer] }
              - { preset: redis, services: [pages] }
          topology:
            nodes:
              - { role: service, service: web }
              - { role: service, service: pages }
              - { role: service, service: emails }
              - { role: service, service: events }
              - { role: service, service: mailer }
              - { role: service, service: origin }
              - { role: client }
          services:
            graph:
              - name: web
                endpoints: [{ name: GET /, calls: [{ to: origin, cachedIn: pages }, emails, events] }]
              - { name: pages, cache: { keys: 100, hitRatio: 90% }, maxMemory: 32MiB }
              - { name: emails, messageQueue: { consumer: mailer, maxDeliveries: 2 } }
              - { name: events, messageQueue: { consumer: mailer, partitions: 2 } }
              - { name: mailer }
              - { name: origin }
          workloads: [{ name: users, target: services, start: 2s, open: { rate: 5/s } }]
          timeline:
            - { at: 10s, for: 8s, fault: chaos service fail --service mailer }
            - { at: 36s, fault: chaos node crash --kind kill --nodes mailer-0 }
          """);

  @ParameterizedTest
  @ValueSource(strings = {"rabbitmq", "redis"})
  void namesTypesAndLabelsAreThoseOfTheRealProgram(String preset) {
    String page = BundledText.read(getClass(), "/exporter-pages/" + preset + ".txt");

    for (Binding each : MetricPresets.bindingsOf(preset)) {
      String type = each.form().name().toLowerCase(Locale.ROOT);
      String line =
          page.lines().filter(text -> text.matches(each.name() + "[ {].*")).findFirst().orElse("");
      List<String> real =
          Pattern.compile("\\w+=\"[^\"]*\"").matcher(line).results().map(m -> m.group()).toList();
      Labels series = RUN.series(each.name(), 30).get(0);

      assertThat(page).contains("# TYPE %s %s\n".formatted(each.name(), type));
      assertThat(each.labels().keySet())
          .map(label -> "%s=\"%s\"".formatted(label, series.get(label)))
          .containsExactlyInAnyOrderElementsOf(real);
    }
  }

  @Test
  void aPresetAppliesOnlyToItsServices() {
    assertThat(RUN.series("kafka_consumergroup_lag", 30))
        .map(each -> each.get("topic") + "/" + each.get("partition"))
        .containsExactlyInAnyOrder("events/0", "events/1");
    assertThat(RUN.series("rabbitmq_queue_messages", 30))
        .map(each -> each.get("queue"))
        .containsExactly("emails");
  }

  @Test
  void theBacklogGrowsWithoutConsumers() {
    assertThat(RUN.sum("kafka_consumergroup_members", 9)).isEqualTo(1);
    assertThat(RUN.series("kafka_consumergroup_members == 0", 70)).hasSize(1);
    assertThat(RUN.sum("kafka_consumergroup_lag_sum", 70))
        .isGreaterThan(100)
        .isEqualTo(RUN.sum("kafka_consumergroup_lag", 70));
    assertThat(RUN.sum("aws_sqs_approximate_age_of_oldest_message_maximum", 70))
        .isBetween(25.0, 35.0);
  }

  @Test
  void theQueueAndItsWorkerCountTheSameOutcomes() {
    assertThat(RUN.sum("celery_task_failed_total", 30))
        .isPositive()
        .isEqualTo(RUN.sum("sidekiq_jobs_failed_total{queue=\"emails\"}", 30))
        .isEqualTo(RUN.sum("ruby_sidekiq_failed_jobs_total{queue=\"emails\"}", 30));
    assertThat(RUN.sum("sidekiq_jobs_executed_total", 30))
        .isEqualTo(RUN.sum("sidekiq_jobs_success_total + sidekiq_jobs_failed_total", 30));
  }

  @Test
  void onlyCelerysCountersOutlastTheWorkers() {
    assertThat(RUN.series("rate(celery_task_succeeded_total[20s]) == 0", 70)).hasSize(1);
    assertThat(RUN.series("sidekiq_jobs_executed_total", 70)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5})
  void celerysCountersEndTenMinutesAfterTheWorkersFromModel5(int model) {
    ScrapedScenario run =
        ScrapedScenario.of(
"""
name: tasks
model: %d
duration: 13m
monitoring: { scrape_interval: 15s, metrics: [{ preset: celery, services: [emails] }] }
topology:
  nodes:
    - { role: service, service: web }
    - { role: service, service: emails }
    - { role: service, service: mailer }
services:
  graph:
    - { name: web, endpoints: [{ name: GET /, calls: [emails] }] }
    - { name: emails, messageQueue: { consumer: mailer } }
    - { name: mailer }
workloads: [{ name: users, target: services, start: 2s, stop: 20s, open: { rate: 2/s } }]
timeline: [{ at: 40s, for: 11m, fault: chaos node crash --kind kill --nodes mailer-0 }]
"""
                .formatted(model));
    String succeeded = "celery_task_succeeded_total";
    double before = run.sum(succeeded, 620);

    assertThat(before).isPositive();
    assertThat(run.series(succeeded, 680)).hasSize(model == 4 ? 1 : 0);
    assertThat(run.sum("celery_task_sent_total", 680)).isEqualTo(before);
    assertThat(run.series(succeeded + " == " + (model == 4 ? before : 0), 770)).hasSize(1);
  }

  @Test
  void hitsAndMissesFollowTheHitRatio() {
    double hits = RUN.sum("redis_keyspace_hits_total", 70);

    assertThat(hits / (hits + RUN.sum("redis_keyspace_misses_total", 70))).isBetween(0.8, 0.97);
  }
}
