package dev.skew.rehearse.scenario;

import dev.skew.world.plugin.Plugin;

/** A plugin whose server runs as a service unit. */
public interface UnitNamed extends Plugin {

  /** The systemd unit of its server. */
  default String unit() {
    return name();
  }
}
