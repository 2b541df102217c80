/**
 * Exporter interfaces, scraping and time series storage.
 *
 * <p>A {@link Scraper} periodically collects every {@link Exporter} into a {@link TimeSeriesStore},
 * which queries read as a {@link SeriesSource}.
 *
 * <p>Must not import queries, rules or dashboards, nor read state that an exporter on the node
 * could not see; only checkers have the ground truth.
 */
@NullMarked
package dev.skew.observe.telemetry;

import org.jspecify.annotations.NullMarked;
