package dev.skew.system.etcd;

import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultClassTable;

/** The drill classes of etcd. */
final class EtcdClasses {

  private static final FaultClassTable TABLE = FaultClassTable.beside(EtcdClasses.class);

  private EtcdClasses() {}

  static FaultClass named(String label) {
    return TABLE.named(label);
  }
}
