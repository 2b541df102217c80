/**
 * Analysis of an incident's recorded metrics: the cluster that they describe and the faults that
 * they show. Systems are recognized by the metric names of their real exporters.
 *
 * <p>One fault has many symptoms: a crashed server also looks like a broken link to each of its
 * peers. Detectors therefore run from causes to consequences, and each ignores what an earlier
 * finding explains: outages, clock steps, partitions, disk faults, each system's other symptoms,
 * and last whatever is unexplained. Scrapes only bracket a change, so an {@code Episode} keeps the
 * samples on both sides of its start and its end. {@code DetectionCoverage} notes the faults that
 * the data could not have shown, so that an empty result is not taken as proof.
 */
@NullMarked
package dev.skew.rehearse.incident.metrics;

import org.jspecify.annotations.NullMarked;
