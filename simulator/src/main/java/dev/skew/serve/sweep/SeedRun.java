package dev.skew.serve.sweep;

import dev.skew.rehearse.ledger.Toll;
import dev.skew.serve.sandbox.Sent;
import org.jspecify.annotations.Nullable;

/**
 * What came of one seed.
 *
 * @param json the run as {@code skew run --format json} has it, with its line break
 * @param toll what became of writes that clashed; null where a broken promise has stopped the run
 */
public record SeedRun(long seed, boolean passed, String json, @Nullable Toll toll)
    implements Sent {}
