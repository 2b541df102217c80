package dev.skew.serve.journal;

/**
 * Marks what is written to the journal: events, and states that become snapshots. Both are kept as
 * CBOR, each under its name in {@code skew-journal-types}.
 */
public interface Stored {}
