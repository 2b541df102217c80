package dev.skew.observe.pager;

import dev.skew.observe.telemetry.Labels;
import java.util.List;

/**
 * A named set of integrations, without their addresses and credentials.
 *
 * @param labels the labels by which the API selects receivers; they include {@code name}
 * @param isPager whether the team says that its urgent alerts are pages, whatever the integration
 */
public record Receiver(
    String name, List<Integration> integrations, Labels labels, boolean isPager) {

  /** One entry of a list such as {@code webhook_configs}. */
  public record Integration(IntegrationType type, boolean sendsResolved) {}

  public Receiver {
    integrations = List.copyOf(integrations);
    labels = labels.with("name", name);
  }

  public Receiver(String name, List<Integration> integrations) {
    this(name, integrations, Labels.EMPTY);
  }

  public Receiver(String name, List<Integration> integrations, Labels labels) {
    this(name, integrations, labels, /* isPager= */ false);
  }

  Receiver asPager() {
    return new Receiver(name, integrations, labels, /* isPager= */ true);
  }

  /** Whether this receiver has any integration. */
  public boolean delivers() {
    return !integrations.isEmpty();
  }

  boolean sendsResolved() {
    return integrations.stream().anyMatch(Integration::sendsResolved);
  }
}
