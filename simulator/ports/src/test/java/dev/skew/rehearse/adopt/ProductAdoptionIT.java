package dev.skew.rehearse.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProductAdoptionIT {
  private static final String SYSTEM =
      """
      name: shop
      duration: 20s
      monitoring: { metrics: [{ preset: kafka, services: [kafka] }] }
      topology:
        nodes:
          - { role: service, service: web }
          - { role: service, service: kafka }
          - { role: service, service: emails }
          - { role: service, service: mailer }
          - { role: service, service: billing }
          - { role: client }
      services:
        graph:
          - { name: web, endpoints: [{ name: POST /, calls: [kafka, emails] }] }
          - { name: kafka, messageQueue: { consumer: billing } }
          - { name: emails, messageQueue: { consumer: mailer } }
          - { name: mailer }
          - { name: billing }
      workloads: [{ name: users, target: services, start: 2s, open: { rate: 2/s } }]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          kafka_consumergroup_lag{topic="orders", consumergroup="billing"}; KNOWN
          rabbitmq_queue_messages_ready{vhost="prod", queue="orders"}; KNOWN
          aws_sqs_approximate_age_of_oldest_message_maximum{queue_name=~"a-dlq|a"}; KNOWN
          aws_sqs_approximate_number_of_messages_visible_average{dimension_QueueName="a"}; KNOWN
          sidekiq_jobs_failed_total{queue="default", worker="MailJob"}; KNOWN
          celery_task_failed_total{job="celery", queue_name="mail", name="tasks.send"}; KNOWN
          redis_db_keys{db="db2"}; KNOWN
          kafka_consumergroup_lag{group="billing"}; ASSUMED
          kafka_consumer_group_lag; ASSUMED
          kafka_consumergroup_group_lag; ASSUMED
          celery_tasks_failed_total; ASSUMED
          ruby_sidekiq_queue_backlog{queue="default"}; ASSUMED
          sidekiq_queue_latency; ASSUMED
          """)
  void rulesAdoptAPresetOrElseAGuess(String selector, Basis basis) {
    AdoptedAlert alert = Adoptions.alert(selector + " > 9");

    assertThat(alert.coverage().isTestable()).as(alert.reason(List.of())).isTrue();
    assertThat(alert.basis()).isEqualTo(basis);
  }

  @Test
  void anOwnBindingDoesNotKeepOutTheRestOfAPreset() throws BadFileException {
    Adoption adoption =
        Adoptions.under(
            "metrics: [{ name: kafka_consumergroup_lag, signal: queue_depth }]",
            "kafka_consumergroup_lag > 9",
            "kafka_consumergroup_lag_sum{group=\"a\"} > 9",
            "kafka_consumergroup_members == 0");

    assertThat(adoption.alerts())
        .allMatch(each -> each.coverage().isTestable())
        .map(AdoptedAlert::basis)
        .containsExactly(Basis.DECLARED, Basis.ASSUMED, Basis.KNOWN);
  }

  @Test
  void eachBrokerReadsItsOwnQueuesOfASystem() throws ScenarioException {
    assertThat(
            onSystem(
                "kafka_consumergroup_lag > 9",
                "kafka_consumergroup_lag{topic=\"orders\", consumergroup=\"billing\"} > 9",
                "rabbitmq_queue_messages{vhost=\"prod\"} > 9",
                "rabbitmq_queue_messages{queue=~\"emails-dlq|emails\"} > 9"))
        .map(each -> each.readings().stream().flatMap(one -> one.services().stream()).toList())
        .containsExactly(List.of("kafka"), List.of("kafka"), List.of("emails"), List.of("emails"));
  }

  @Test
  void whatIsLeftOutIsUntestedButNoMissingName() throws ScenarioException {
    List<AdoptedAlert> alerts =
        onSystem(
            "rabbitmq_queue_messages{queue=\"emails-dlq\"} > 0",
            "kafka_consumergroup_lag{topic=\"orders.dlq\"} > 0",
            "kafka_consumergroup_members{topic=\"orders\"} == 0",
            "rabbitmq_queue_messages_unacked > 9",
            "redis_up == 0",
            "rabbitmq_queue_messages{queue=\"mails\"} > 9");

    assertThat(alerts).noneMatch(each -> each.coverage().isTestable());
    assertThat(alerts.get(0).reason(List.of())).startsWith("emails-dlq seems to hold dead letters");
    assertThat(alerts.stream().flatMap(each -> each.missingName().stream()))
        .containsExactly("selects queue=\"mails\", but the system has only \"emails\"");
  }

  private static List<AdoptedAlert> onSystem(String... rules) throws ScenarioException {
    return Adoption.onSystem(
            Adoptions.groups(rules), List.of(), ScenarioReader.read("s.yaml", SYSTEM), true)
        .alerts();
  }
}
