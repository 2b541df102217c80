/**
 * The overview of a single run: {@link dev.skew.serve.report.RunOverview} collects it for the
 * terminal summary, and {@link dev.skew.serve.report.RunPage} renders it as HTML.
 */
@NullMarked
package dev.skew.serve.report;

import org.jspecify.annotations.NullMarked;
