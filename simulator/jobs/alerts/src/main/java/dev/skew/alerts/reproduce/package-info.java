/**
 * Writes the evidence of a tuning in forms that others can repeat: scenarios for a sandbox ({@link
 * Reproductions}), and promtool tests of simulated runs ({@link MistakeExport}) and of recorded
 * history ({@link HistoryExport}).
 */
@NullMarked
package dev.skew.alerts.reproduce;

import org.jspecify.annotations.NullMarked;
