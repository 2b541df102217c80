package dev.skew.system.service;

import static dev.skew.world.meter.Signal.MESSAGE_DURATION;
import static dev.skew.world.meter.Signal.QUEUE_ACKNOWLEDGED;
import static dev.skew.world.meter.Signal.QUEUE_CONSUMERS;
import static dev.skew.world.meter.Signal.QUEUE_DEAD_LETTERED;
import static dev.skew.world.meter.Signal.QUEUE_DEPTH;
import static dev.skew.world.meter.Signal.QUEUE_OLDEST_AGE;
import static dev.skew.world.meter.Signal.QUEUE_REDELIVERED;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageQueueIT {
  private static final String FULL = "rate: 50/s";
  private static final String SAMPLED = "rate: 50/s, sample: 5/s";

  private static ApplicationRun run(String queue, String open) {
    String services =
        """
        graph:
          - { name: web }
          - { name: worker, work: 19ms }
          - { name: tasks, messageQueue: { consumer: worker, partitions: 2, %s } }
        edges: [{ from: web, to: tasks }]
        """
            .formatted(queue);
    return new ApplicationRun(
            "web worker tasks", services, "start: 1s, open: { %s }".formatted(open))
        .advanceTo(10);
  }

  @ParameterizedTest
  @ValueSource(strings = {FULL, SAMPLED})
  void partitionsLimitTheThroughputOfASlowConsumer(String open) {
    try (ApplicationRun run = run("maxDeliveries: 0", open)) {
      assertThat(run.value("tasks", QUEUE_DEPTH)).isLessThan(15);
      assertThat(run.value("worker", REQUEST_DURATION)).isZero();

      run.perform("chaos service slow --service worker --factor 5 --duration 30s").advanceTo(20);
      assertThat(run.increase(40, "tasks", QUEUE_ACKNOWLEDGED))
          .isCloseTo(20 * 2 / 0.096, withinPercentage(15));
      assertThat(run.value("tasks", QUEUE_DEPTH)).isCloseTo(30 * 29, withinPercentage(20));
      assertThat(run.advanceTo(70).value("tasks", QUEUE_DEPTH)).isLessThan(15);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {FULL, SAMPLED})
  void aPoisonMessageBlocksItsPartitionUntilItIsSkipped(String open) {
    try (ApplicationRun run = run("maxDeliveries: 0", open)) {
      run.perform("chaos service poison --service tasks");
      assertThat(run.increase(30, "worker", MESSAGE_DURATION, "failure"))
          .isCloseTo(20, within(1.0));
      assertThat(run.value("tasks", QUEUE_OLDEST_AGE)).isCloseTo(20, within(0.1));
      assertThat(
              List.of(run.value("tasks", QUEUE_DEPTH, "0"), run.value("tasks", QUEUE_DEPTH, "1")))
          .anyMatch(depth -> depth > 400)
          .anyMatch(depth -> depth < 15);

      run.perform("chaos service skip --service tasks").advanceTo(60);
      assertThat(run.value("tasks", QUEUE_OLDEST_AGE)).isLessThan(1);
      assertThat(run.value("tasks", QUEUE_DEAD_LETTERED)).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {FULL, SAMPLED})
  void aFullQueueRejectsPublicationsUntilItDrains(String open) {
    try (ApplicationRun run = run("maxLength: 100", open)) {
      run.perform("chaos service poison --service tasks").advanceTo(20);

      assertThat(run.increase(25, "web", REQUEST_DURATION, "200")).isZero();
      assertThat(run.value("tasks", QUEUE_DEPTH)).isEqualTo(100);

      run.perform("chaos service skip --service tasks").advanceTo(30);
      assertThat(run.increase(35, "web", REQUEST_DURATION, "500")).isZero();
    }
  }

  @Test
  void aDeliveryLimitDeadLettersAPoisonMessage() {
    try (ApplicationRun run = run("maxDeliveries: 3", FULL)) {
      run.perform("chaos service poison --service tasks").advanceTo(20);

      assertThat(run.value("worker", MESSAGE_DURATION, "failure")).isEqualTo(3);
      assertThat(run.value("tasks", QUEUE_DEAD_LETTERED)).isEqualTo(1);
      assertThat(run.value("tasks", QUEUE_OLDEST_AGE)).isLessThan(1);
    }
  }

  @Test
  void messagesWaitForAConsumerAndSurviveARestartOfTheQueue() {
    try (ApplicationRun run = run("maxDeliveries: 0", SAMPLED)) {
      run.perform("chaos node crash --nodes worker-0 --kind kill --duration 40s").advanceTo(30);
      double depth = run.value("tasks", QUEUE_DEPTH);
      assertThat(depth).isCloseTo(1_000, withinPercentage(10));
      assertThat(run.value("tasks", QUEUE_CONSUMERS)).isZero();

      run.perform("chaos node crash --nodes tasks-0 --kind kill --duration 2s").advanceTo(45);
      assertThat(run.value("tasks", QUEUE_DEPTH)).isGreaterThan(depth);
      assertThat(run.advanceTo(110).value("tasks", QUEUE_DEPTH)).isLessThan(15);
    }
  }

  @Test
  void aServiceCanConsumeWhatItPublishes() {
    String services =
        """
        graph:
          - name: web
            endpoints: [{ name: POST /orders, calls: [tasks] }, { name: POST /emails, share: 0% }]
          - { name: tasks, messageQueue: { consumer: web, endpoint: POST /emails } }
        """;
    try (ApplicationRun run =
        new ApplicationRun("web tasks", services, "start: 1s, stop: 5s, open: { rate: 10/s }")) {
      assertThat(run.advanceTo(6).value("web", MESSAGE_DURATION, "success"))
          .isPositive()
          .isEqualTo(run.value("web", REQUEST_DURATION, "/orders"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {FULL, SAMPLED})
  void aHiddenPoisonMessageBlocksNothingAndHasNoAgeAfterThreeReceives(String open) {
    try (ApplicationRun run = run("onFailure: hide, redelivery: 10s", open)) {
      run.perform("chaos service poison --service tasks").advanceTo(25);
      assertThat(run.value("tasks", QUEUE_OLDEST_AGE)).isCloseTo(15, within(0.1));

      assertThat(run.increase(55, "tasks", QUEUE_ACKNOWLEDGED))
          .isCloseTo(30 * 50, withinPercentage(20));
      assertThat(run.value("tasks", QUEUE_OLDEST_AGE)).isLessThan(1);
      assertThat(run.value("tasks", QUEUE_REDELIVERED)).isEqualTo(5);
    }
  }

  @Test
  void aRequeuedPoisonMessageBlocksNothingButAgesUntilItIsSkipped() {
    try (ApplicationRun run = run("onFailure: requeue, redelivery: 3s", FULL)) {
      run.perform("chaos service poison --service tasks").advanceTo(30);
      assertThat(run.value("tasks", QUEUE_DEPTH)).isBetween(1.0, 15.0);
      assertThat(run.value("tasks", QUEUE_OLDEST_AGE)).isCloseTo(20, within(0.1));

      run.perform("chaos service skip --service tasks").advanceTo(32);
      assertThat(run.value("tasks", QUEUE_OLDEST_AGE)).isLessThan(1);
      assertThat(run.value("tasks", QUEUE_DEAD_LETTERED)).isEqualTo(1);
    }
  }

  @Test
  void hiddenMessagesAreNotInTheBacklogAndAreDeadLetteredAtTheLimit() {
    try (ApplicationRun run =
        run("onFailure: hide, redelivery: 20s, maxDeliveries: 2", "rate: 10/s")) {
      run.perform("chaos service fail --service worker").advanceTo(29);
      assertThat(run.value("tasks", QUEUE_DEPTH)).isLessThan(5);
      assertThat(run.value("tasks", QUEUE_DEAD_LETTERED)).isZero();

      assertThat(run.increase(50, "tasks", QUEUE_DEAD_LETTERED))
          .isCloseTo(200, withinPercentage(20));
    }
  }

  @Test
  void messagesThatNoConsumerReceivesAreNotHidden() {
    try (ApplicationRun run = run("onFailure: hide", FULL)) {
      run.perform("chaos node crash --kind kill --nodes worker-0").advanceTo(50);

      assertThat(run.value("tasks", QUEUE_OLDEST_AGE)).isCloseTo(40, within(1.0));
      assertThat(run.value("tasks", QUEUE_DEPTH)).isCloseTo(40 * 50, withinPercentage(10));
    }
  }
}
