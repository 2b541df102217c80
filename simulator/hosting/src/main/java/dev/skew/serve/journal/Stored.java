package dev.skew.serve.journal;

/**
 * Marks the events and snapshots that are written to the journal, as CBOR under their names in
 * {@code skew-journal-types}.
 */
public interface Stored {}
