/** Finds faults in the recorded metrics of PostgreSQL, Patroni and PgBouncer. */
@NullMarked
package dev.skew.system.postgres.incident;

import org.jspecify.annotations.NullMarked;
