/** The faults of the database, and the actions of its operators. */
@NullMarked
package dev.skew.system.postgres.fault;

import org.jspecify.annotations.NullMarked;
