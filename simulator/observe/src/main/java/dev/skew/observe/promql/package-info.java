/**
 * A PromQL parser and engine with the semantics of Prometheus 2.42 or 3.
 *
 * <p>{@link PromqlEngine} is the entry point. {@link PromqlScript} tests the engine with scripts in
 * Prometheus's own test format. Results depend only on the expression, the series and the time
 * range; no clocks, files or threads are used.
 *
 * <p>The parser builds a typed tree by recursive descent. {@code Evaluator} then evaluates each
 * node once for all steps of a query, into one {@code Column} of values per series. For {@code sum
 * by (job) (rate(x[5m]))}, a window slides once over the samples of each series, the series are
 * grouped by their labels once, and each step only adds numbers. A tuning evaluates rules at
 * thousands of steps, and matching labels again at each would dominate its time. A query has a
 * limit on samples. {@code ShardedQuery} keeps within it by dividing the series along labels that
 * every aggregation and match preserves.
 */
@NullMarked
package dev.skew.observe.promql;

import org.jspecify.annotations.NullMarked;
