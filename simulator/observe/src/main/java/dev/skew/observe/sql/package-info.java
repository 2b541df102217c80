/**
 * SQL over a sandbox's tables, executed by DuckDB in child processes.
 *
 * <p>{@link SqlDatabase} is the entry point, and reads only {@link dev.skew.observe.table.Table
 * tables}. Queries see virtual time, and cannot access files, settings or other databases. {@link
 * SqlSession} runs the queries of a client tool that has its own views and dialect.
 *
 * <p>DuckDB's own limits miss some allocations, and some of its functions ignore interrupts. Only a
 * separate process can be limited and stopped whatever the query does; see {@link EngineProcess}.
 */
@NullMarked
package dev.skew.observe.sql;

import org.jspecify.annotations.NullMarked;
