package dev.skew.world.quorum;

import java.util.List;

/**
 * A row with unmerged siblings.
 *
 * @param entity the key
 * @param versions the sibling values, in dot order
 * @param writers indexes of their coordinators
 * @param valueHashes the hashes of the versions, in the same order
 * @param sinceWallNanos when the newest was written, by its coordinator's clock
 * @param isManual whether no policy can merge them
 */
public record OpenConflict(
    String entity,
    List<String> versions,
    List<Integer> writers,
    List<Long> valueHashes,
    long sinceWallNanos,
    boolean isManual) {}
