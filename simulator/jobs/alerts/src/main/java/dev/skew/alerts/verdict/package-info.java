/**
 * Gives each alert one {@link dev.skew.alerts.verdict.Verdict}, from its runs, the faults that are
 * aimed at it and its lint findings.
 */
@NullMarked
package dev.skew.alerts.verdict;

import org.jspecify.annotations.NullMarked;
