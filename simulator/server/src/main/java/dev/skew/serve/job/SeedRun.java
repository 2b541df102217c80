package dev.skew.serve.job;

import dev.skew.alerts.ledger.ConflictCounts;
import dev.skew.serve.sandbox.PeerMessage;
import org.jspecify.annotations.Nullable;

/**
 * The result of one seed.
 *
 * @param json the output of {@code skew run --format json}, with its line break
 * @param toll the outcomes of conflicting writes; null if an invariant violation stopped the run
 */
public record SeedRun(long seed, boolean passed, String json, @Nullable ConflictCounts toll)
    implements PeerMessage {}
