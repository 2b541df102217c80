package dev.skew.system.postgres.fault;

import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultClassTable;

/** The drill classes of PostgreSQL. */
final class PostgresClasses {

  private static final FaultClassTable TABLE = FaultClassTable.beside(PostgresClasses.class);

  private PostgresClasses() {}

  static FaultClass named(String label) {
    return TABLE.named(label);
  }
}
