/**
 * Searches for fault schedules that violate a property. {@link dev.skew.alerts.search.Search}
 * generates schedules guided by earlier results, and {@link dev.skew.alerts.search.Minimizer}
 * shrinks each counterexample.
 *
 * <p>Checker and outage results guide the search but are invisible inside a run. This package may
 * use everything up to {@code rehearse.simulation}; it must not import {@code serve} or print
 * anything, and the caller chooses the parallelism.
 */
@NullMarked
package dev.skew.alerts.search;

import org.jspecify.annotations.NullMarked;
