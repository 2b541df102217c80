package dev.skew.system.mysql.fault;

import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultClassTable;

/** The drill classes of MySQL. */
final class MysqlClasses {

  private static final FaultClassTable TABLE = FaultClassTable.beside(MysqlClasses.class);

  private MysqlClasses() {}

  static FaultClass named(String label) {
    return TABLE.named(label);
  }
}
