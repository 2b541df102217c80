/**
 * SQL over a sandbox's tables, answered by DuckDB in child processes.
 *
 * <p>{@link SqlDatabase} is the door. It reads {@link dev.skew.observe.table.Table tables} and
 * nothing else; how they were filled, and for whom an answer is written out, is not seen here. Time
 * in it is virtual, and nothing in a query can reach a file, a setting or another database.
 *
 * <p>DuckDB's own limits miss some allocations, and some of its functions ignore interrupts. Only a
 * separate process can be limited and stopped whatever the query does; see {@link EngineProcess}.
 */
@NullMarked
package dev.skew.observe.sql;

import org.jspecify.annotations.NullMarked;
