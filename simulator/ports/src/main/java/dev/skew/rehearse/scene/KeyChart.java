package dev.skew.rehearse.scene;

import dev.skew.observe.dashboard.Unit;

/**
 * One of the few charts that on-call looks at first for a system.
 *
 * @param query PromQL over the default metric names, with one series or one for each node
 */
public record KeyChart(String title, Unit unit, String query) {

  /** Every machine has a clock, so this chart fits any system. */
  public static final KeyChart CLOCKS =
      new KeyChart(
          "Clock offset",
          Unit.OFFSET_SECONDS,
          "max by (instance) (node_time_seconds - timestamp(node_time_seconds))");
}
