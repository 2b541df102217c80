/** PgBouncer. */
@NullMarked
package dev.skew.system.postgres.pooler;

import org.jspecify.annotations.NullMarked;
