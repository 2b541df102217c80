/**
 * Estimates the cost of a decision that trades consistency for speed. {@link
 * dev.skew.alerts.ledger.Decision} is read from a file; {@link
 * dev.skew.alerts.ledger.ConflictCounter} collects a run's {@link
 * dev.skew.alerts.ledger.ConflictCounts}; {@link dev.skew.alerts.ledger.Ledger} prices the runs
 * with and without the decision.
 *
 * <p>This package may use everything up to {@code rehearse.simulation}; it must not import {@code
 * serve}, read files, run anything or print.
 */
@NullMarked
package dev.skew.alerts.ledger;

import org.jspecify.annotations.NullMarked;
