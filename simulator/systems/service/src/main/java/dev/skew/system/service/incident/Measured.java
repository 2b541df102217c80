package dev.skew.system.service.incident;

import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.world.plugin.Plugins;

/**
 * One quantity of one service.
 *
 * @param unit {@code s}, {@code /s}, {@code B}, {@code cores}, {@code %} for a fraction, or empty
 *     if it is unknown
 */
record Measured(String service, Quantity quantity, String unit, Curve curve) {
  /** The name of a service in a scenario, where it must differ from the roles of nodes. */
  static String nameOf(String service) {
    boolean isRole =
        service.matches("client|all") || Plugins.named(SystemSchema.class, service).isPresent();
    return isRole ? service + "-service" : service;
  }

  String name() {
    return service + " " + quantity.label();
  }

  Measured with(Curve other) {
    return new Measured(service, quantity, unit, other);
  }

  String format(double value) {
    return switch (unit) {
      case "s" -> Units.duration(value);
      case "%" -> Units.number(100 * value) + "%";
      case "B" -> Units.number(value / (1 << 20)) + "MiB";
      case "cores" -> Units.number(value) + " cores";
      default -> Units.number(value) + unit;
    };
  }
}
