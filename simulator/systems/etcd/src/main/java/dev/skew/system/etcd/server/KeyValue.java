package dev.skew.system.etcd.server;

/**
 * A key's latest value and metadata.
 *
 * @param createRevision the revision that created the key
 * @param modRevision the revision of its latest write
 * @param version the number of writes since its creation
 * @param lease the attached lease, or 0 for none
 * @param valueBytes the size of the value on disk; {@code value} only identifies it
 */
public record KeyValue(
    String value,
    long createRevision,
    long modRevision,
    long version,
    long lease,
    int valueBytes) {}
