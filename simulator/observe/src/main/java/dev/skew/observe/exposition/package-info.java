/**
 * The Prometheus wire formats: scrape responses, OpenMetrics dumps and query results as JSON.
 *
 * <p>{@link MetricsPage} writes an exporter's current metrics, {@link OpenMetricsDump} writes a
 * store, {@link OpenMetricsReader} reads such a dump, and {@link QueryJson} writes query results.
 * Must not import rules, dashboards or server code.
 */
@NullMarked
package dev.skew.observe.exposition;

import org.jspecify.annotations.NullMarked;
