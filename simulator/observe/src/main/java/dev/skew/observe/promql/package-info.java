/**
 * A PromQL parser and engine with the semantics of Prometheus 2.42 or 3.
 *
 * <p>{@link PromqlEngine} is the entry point. {@link PromqlScript} tests the engine with scripts in
 * Prometheus's own test format. Results depend only on the expression, the series and the time
 * range; no clocks, files or threads are used.
 */
@NullMarked
package dev.skew.observe.promql;

import org.jspecify.annotations.NullMarked;
