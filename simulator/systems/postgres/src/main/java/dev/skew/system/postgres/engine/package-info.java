/** PostgreSQL itself: WAL, sessions, locks, replication and maintenance. */
@NullMarked
package dev.skew.system.postgres.engine;

import org.jspecify.annotations.NullMarked;
