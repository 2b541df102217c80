/**
 * Analysis of an incident's recorded metrics: the cluster that they describe and the faults that
 * they show. Systems are recognized by the metric names of their real exporters.
 */
@NullMarked
package dev.skew.rehearse.incident.metrics;

import org.jspecify.annotations.NullMarked;
