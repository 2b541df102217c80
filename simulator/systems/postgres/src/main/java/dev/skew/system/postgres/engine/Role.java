package dev.skew.system.postgres.engine;

import dev.skew.kernel.text.Keyword;

/** The roles that connect to the database. */
public enum Role implements Keyword {
  /** The only superuser. */
  POSTGRES,
  REPLICATOR,
  APP,
  REPORTS,
  BATCH,
  MIGRATE,
  MONITOR
}
