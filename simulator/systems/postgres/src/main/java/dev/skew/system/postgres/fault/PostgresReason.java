package dev.skew.system.postgres.fault;

import dev.skew.kernel.ReasonCode;

/** Errors of commands for the database. */
enum PostgresReason implements ReasonCode {
  POSTGRES_NOT_RUNNING("PostgreSQL does not run on {0}"),
  POSTGRES_NOT_PRIMARY("{0} is a standby; this command needs the primary"),
  POSTGRES_ALREADY_PREPARED("{0} already has a prepared transaction"),
  POSTGRES_NO_RESPONSE("{0} did not respond"),
  PATRONI_NOT_INSTALLED(
      "the servers run without Patroni; enable it, and add the nodes of its store"),
  PATRONI_STILL_RUNNING("Patroni is running on {0}; stop it first"),
  PATRONI_NOT_RUNNING("no selected host has a Patroni that responds"),
  PGBOUNCER_NOT_INSTALLED("the hosts run without PgBouncer; set postgres.pgbouncer.enabled"),
  PGBOUNCER_NOT_RUNNING("PgBouncer does not run on {0}");

  private final String template;

  PostgresReason(String template) {
    this.template = template;
  }

  /** All are, except those that depend on the state of the run. */
  @Override
  public boolean isUnsupported() {
    return switch (this) {
      case POSTGRES_NOT_RUNNING,
          POSTGRES_NOT_PRIMARY,
          POSTGRES_ALREADY_PREPARED,
          POSTGRES_NO_RESPONSE ->
          false;
      case PATRONI_STILL_RUNNING, PATRONI_NOT_RUNNING, PGBOUNCER_NOT_RUNNING -> false;
      default -> true;
    };
  }

  @Override
  public String template() {
    return template;
  }
}
