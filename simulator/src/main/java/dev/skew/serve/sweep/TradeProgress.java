package dev.skew.serve.sweep;

import dev.skew.rehearse.ledger.Ledger;
import org.jspecify.annotations.Nullable;

/**
 * How far the runs of a decision are.
 *
 * @param sweep all of them, on both sides
 * @param ledger over the seeds that are done on both sides; null while there are fewer than two,
 *     and where nothing is priced
 * @param stoppedSeed one whose run a broken promise has stopped, so that it is left out; null for
 *     none
 */
record TradeProgress(SweepProgress sweep, @Nullable Ledger ledger, @Nullable Long stoppedSeed) {}
