package dev.skew.alerts;

import static dev.skew.alerts.MapReports.failure;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules on the metrics of a broker are tested against the behavior of that broker. */
class QueueProductsIT {
  private static final String SQS_AGE = "aws_sqs_approximate_age_of_oldest_message_maximum > 120";
  private static final String POISON = "app-queue-blocked-tasks";
  private static final String SYSTEM =
      """
      name: mail
      duration: 5m
      topology:
        nodes:
          - { role: service, service: web }
          - { role: service, service: tasks }
          - { role: service, service: worker }
      services:
        graph:
          - { name: web, endpoints: [{ name: POST /mails, calls: [tasks] }] }
          - name: tasks
            messageQueue:
              consumer: worker
              %s
          - { name: worker }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      """;

  private CaseFiles files;

  @BeforeEach
  void create(@TempDir Path directory) {
    files = new CaseFiles(directory);
  }

  private TuneCase tune(String condition, String setting) throws IOException {
    files.write("mail.yaml", SYSTEM.formatted(setting));
    files.rules("mail.yml", "alert: Backlog, labels: { severity: page }, expr: " + condition);
    return files.tune("mail.yml").onSystem("mail.yaml").faults(POISON);
  }

  @Test
  void theAgeOfAnSqsQueueShowsAMissingConsumerButNoPoisonMessage() throws IOException {
    JsonNode report = tune(SQS_AGE, "").faults(POISON, "app-consumer-down-worker").json();

    assertThat(failure(report, POISON).get("response").asText()).isEqualTo("silent");
    assertThat(failure(report, "app-consumer-down-worker").get("response").asText())
        .isEqualTo("pages");
    assertThat(report.at("/rules/0/verdict").asText()).isEqualTo("detects");
    assertThat(report.get("summary").toString()).contains("behaves like an SQS standard queue");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka_consumergroup_lag > 100, '', pages",
    "rabbitmq_queue_messages_ready > 100, '', silent",
    "celery_queue_length > 100, '', silent",
    SQS_AGE + ", 'onFailure: block', pages"
  })
  void poisonMessagesCauseABacklogOnlyInAnOrderedQueue(
      String condition, String setting, String response) throws IOException {
    assertThat(failure(tune(condition, setting).json(), POISON).get("response").asText())
        .isEqualTo(response);
  }

  @Test
  void aFrozenModelStillBlocksAndSaysSo() throws IOException {
    JsonNode report = tune(SQS_AGE, "").model(4).json();

    assertThat(report.at("/rules/0/basis").asText()).isEqualTo("assumed");
    assertThat(report.get("summary").toString()).contains("Add onFailure: hide");
  }

  @Test
  void theBuiltInApplicationGetsTheBehaviorToo() throws IOException {
    files.rules("mail.yml", "alert: Backlog, expr: " + SQS_AGE);

    Map<String, String> plan = files.tune("mail.yml").job().scenarioTexts();

    assertThat(plan.get("application")).contains("onFailure: hide");
  }
}
