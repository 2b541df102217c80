package dev.skew.observe.pager;

import java.util.List;

/** A named set of integrations, without their addresses and credentials. */
public record Receiver(String name, List<Integration> integrations) {

  /** One entry of a list such as {@code webhook_configs}. */
  public record Integration(IntegrationType type, boolean sendsResolved) {}

  public Receiver {
    integrations = List.copyOf(integrations);
  }

  /** Whether this receiver has any integration. */
  public boolean delivers() {
    return !integrations.isEmpty();
  }

  boolean sendsResolved() {
    return integrations.stream().anyMatch(Integration::sendsResolved);
  }
}
