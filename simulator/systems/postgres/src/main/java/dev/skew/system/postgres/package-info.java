/** Registers PostgreSQL with Patroni as a system, with its scenario section. */
@NullMarked
package dev.skew.system.postgres;

import org.jspecify.annotations.NullMarked;
