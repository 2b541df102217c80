package dev.skew.system.postgres.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Role;
import java.util.List;

/** The databases of a server. Only the application's has any load. */
enum Catalog {
  APP(Database.NAME, "16384"),
  POSTGRES("postgres", "5"),
  TEMPLATE0("template0", "4"),
  TEMPLATE1("template1", "1");

  static final List<Catalog> ALL = List.of(values());

  private final String datname;
  private final String datid;

  Catalog(String datname, String datid) {
    this.datname = datname;
    this.datid = datid;
  }

  /** The database of a session. Patroni's is the only one of a superuser. */
  static Catalog of(Role role) {
    return role == Role.POSTGRES ? POSTGRES : APP;
  }

  Labels byName() {
    return Labels.of("datname", datname);
  }

  Labels byId() {
    return Labels.of("datname", datname, "datid", datid);
  }
}
