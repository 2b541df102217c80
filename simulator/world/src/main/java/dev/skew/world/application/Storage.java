package dev.skew.world.application;

import java.util.Optional;

/**
 * Where a cache or a queue keeps its data.
 *
 * @param partOf the cache or queue whose server also has this role; empty if it has its own
 * @param maxBytes the memory limit of its server
 * @param evicts whether a full server makes room for writes, instead of rejecting them
 */
public record Storage(Optional<String> partOf, Optional<Long> maxBytes, boolean evicts) {

  public static final Storage DEFAULT = new Storage(Optional.empty(), Optional.empty(), true);
}
