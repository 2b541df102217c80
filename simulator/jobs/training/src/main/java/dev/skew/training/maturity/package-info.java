/**
 * Assesses a team's readiness for timing failures in distributed systems, with fifteen {@link
 * dev.skew.training.maturity.Item}s of up to five points. {@link
 * dev.skew.training.maturity.Maturity} scores them from {@link dev.skew.training.maturity.PastRun}s
 * where possible, and otherwise from the team's {@link dev.skew.training.maturity.Answers}.
 *
 * <p>This package may use everything up to {@code rehearse.drill}; it must not import {@code
 * serve}, read files, run anything or print.
 */
@NullMarked
package dev.skew.training.maturity;

import org.jspecify.annotations.NullMarked;
