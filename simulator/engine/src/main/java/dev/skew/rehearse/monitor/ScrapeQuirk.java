package dev.skew.rehearse.monitor;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.nemesis.Injection;
import java.util.List;

/** A harmless state of the monitoring system in which one object has several series. */
public sealed interface ScrapeQuirk extends Fault {

  /** A second kube-state-metrics is a target, as during its own rollout. */
  record Duplicate() implements ScrapeQuirk {}

  /** Samples that have their own timestamps get no staleness markers. */
  record Linger() implements ScrapeQuirk {}

  default boolean isIn(List<Injection> active) {
    return active.stream().anyMatch(each -> equals(each.command().fault()));
  }
}
