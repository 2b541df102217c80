package dev.skew.system.kubernetes.fault;

import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultClassTable;

/** The drill classes of workloads. */
final class KubeClasses {

  private static final FaultClassTable TABLE = FaultClassTable.beside(KubeClasses.class);

  private KubeClasses() {}

  static FaultClass named(String label) {
    return TABLE.named(label);
  }
}
