package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.application.Kind.MessageQueue.OnFailure;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The products in which a failed message does not block its queue, named after their presets. */
public enum QueueProduct implements Keyword {
  /** By default, Celery does not retry a task that raises an exception, whatever its broker. */
  CELERY("Celery without retries", OnFailure.HIDE, "maxDeliveries", "1"),
  /** A job has one attempt unless it asks for more. */
  BULLMQ("BullMQ without retries", OnFailure.HIDE, "maxDeliveries", "1"),

  /** A failed job waits in the retry set, outside its queue. The real pauses grow. */
  SIDEKIQ("Sidekiq", OnFailure.HIDE, "redelivery", "30s"),
  /** A standard queue, with the default visibility timeout. */
  SQS("an SQS standard queue", OnFailure.HIDE, "redelivery", "30s"),
  /** A consumer that prefetches several messages goes on with the others. */
  RABBITMQ("RabbitMQ with a consumer that requeues", OnFailure.REQUEUE, "redelivery", "5s");

  private final String title;
  private final OnFailure onFailure;
  private final String retryKey;
  private final String retryValue;

  QueueProduct(String title, OnFailure onFailure, String retryKey, String retryValue) {
    this.title = title;
    this.onFailure = onFailure;
    this.retryKey = retryKey;
    this.retryValue = retryValue;
  }

  public static Optional<QueueProduct> named(String name) {
    return Stream.of(values()).filter(each -> each.label().equalsIgnoreCase(name)).findFirst();
  }

  /** The product whose preset a queue, or for Sidekiq and BullMQ its consumer, exports. */
  public static Optional<QueueProduct> of(MetricSettings metrics, String queue, String consumer) {
    return metrics.entries().stream()
        .flatMap(
            entry ->
                named(entry.preset())
                    .filter(
                        product -> product.exporters(queue, consumer).anyMatch(entry::appliesTo))
                    .stream())
        .min(Comparator.naturalOrder());
  }

  private Stream<String> exporters(String queue, String consumer) {
    return switch (this) {
      case SIDEKIQ -> Stream.of(consumer);
      case BULLMQ -> Stream.of(queue, consumer);
      case CELERY, SQS, RABBITMQ -> Stream.of(queue);
    };
  }

  public String title() {
    return title;
  }

  public OnFailure onFailure() {
    return onFailure;
  }

  /** The key of {@code messageQueue} that gives its usual retries, with its value. */
  public Map.Entry<String, String> retries() {
    return Map.entry(retryKey, retryValue);
  }
}
