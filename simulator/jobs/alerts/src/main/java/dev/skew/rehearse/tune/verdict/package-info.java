/**
 * Gives each alert one {@link dev.skew.rehearse.tune.verdict.Verdict}, from its runs, the faults
 * that are aimed at it and its lint findings.
 */
@NullMarked
package dev.skew.rehearse.tune.verdict;

import org.jspecify.annotations.NullMarked;
