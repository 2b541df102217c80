/**
 * Forks a run with commands added or omitted, and compares the two branches. {@link
 * dev.skew.rehearse.whatif.Fork} describes the changes, {@link dev.skew.rehearse.whatif.ForkRunner}
 * runs both branches, and {@link dev.skew.rehearse.whatif.RunComparison} lists the differences.
 *
 * <p>No state is copied: a request determines its history, so the fork is a second run from the
 * start. This package may use everything up to {@code rehearse.simulation}; it must not import
 * {@code serve} or print anything.
 */
@NullMarked
package dev.skew.rehearse.whatif;

import org.jspecify.annotations.NullMarked;
