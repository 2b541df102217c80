/**
 * Operational tables: writes that servers logged, outcomes that clients observed, and the results
 * of polling machines.
 *
 * <p>{@link SiteTables} is the entry point. It is filled during a run, and each {@link Table} can
 * be read at any time. This package has no query language, and no state that only checkers can see.
 */
@NullMarked
package dev.skew.observe.table;

import org.jspecify.annotations.NullMarked;
