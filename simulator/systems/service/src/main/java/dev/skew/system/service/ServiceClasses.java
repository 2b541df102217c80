package dev.skew.system.service;

import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultClassTable;

/** The drill classes of an application. */
final class ServiceClasses {

  private static final FaultClassTable TABLE = FaultClassTable.beside(ServiceClasses.class);

  private ServiceClasses() {}

  static FaultClass named(String label) {
    return TABLE.named(label);
  }
}
