/**
 * The overview of a single run: {@link dev.skew.runs.report.RunOverview} collects it for the
 * terminal summary, and {@link dev.skew.runs.report.RunPage} renders it as HTML.
 */
@NullMarked
package dev.skew.runs.report;

import org.jspecify.annotations.NullMarked;
