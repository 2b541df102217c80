package dev.skew.system.host;

import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultClassTable;

/** The drill classes of machines, their networks and their clocks. */
final class HostClasses {

  private static final FaultClassTable TABLE = FaultClassTable.beside(HostClasses.class);

  private HostClasses() {}

  static FaultClass named(String label) {
    return TABLE.named(label);
  }
}
