/** The exporters of PostgreSQL, Patroni and PgBouncer. */
@NullMarked
package dev.skew.system.postgres.metrics;

import org.jspecify.annotations.NullMarked;
