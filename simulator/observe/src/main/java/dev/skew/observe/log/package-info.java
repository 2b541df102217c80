/**
 * The log pipeline of a sandbox: lines from servers, services and operator tools, each with the
 * writer's timestamp and the ingestion time.
 *
 * <p>{@link EventLog} is the entry point. It reads the trace, and must not import tables, queries
 * or alerts. It holds only lines that a real program could write, so no injected faults, Byzantine
 * behavior or checker verdicts.
 */
@NullMarked
package dev.skew.observe.log;

import org.jspecify.annotations.NullMarked;
