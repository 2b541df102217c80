/**
 * Timelines of real incidents, and their comparison with a run of the same faults. {@link
 * dev.skew.rehearse.incident.Timeline} holds the rows, {@link
 * dev.skew.rehearse.incident.IncidentComparison} compares them, and {@link
 * dev.skew.rehearse.incident.TimelineJson} writes them, also for drills. This package never reads
 * the wall clock; callers pass the current time.
 */
@NullMarked
package dev.skew.rehearse.incident;

import org.jspecify.annotations.NullMarked;
