package dev.skew.world.application;

import dev.skew.kernel.text.Keyword;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The managed memory of a process.
 *
 * @param statedBytes its limit, if the scenario states one
 * @param sizing how the runtime chooses a limit otherwise
 * @param idleBytes the live data of the idle process
 */
public record Heap(
    Optional<Long> statedBytes, Optional<Sizing> sizing, long idleBytes, OnFull onFull) {

  /** What a process does when its live data no longer fits. */
  public enum OnFull implements Keyword {
    /** It aborts, as Node.js does. */
    EXIT,
    /** It keeps running, but only collects garbage, as a JVM does. */
    STALL
  }

  /** A fraction of the memory of the machine, up to a maximum. */
  public record Sizing(double share, long maxBytes) {}

  /**
   * The limit, if it is known. A default always leaves room for the idle process.
   *
   * @param machineBytes the memory of the machine; empty in a pod
   */
  public Optional<Long> limitBytes(OptionalLong machineBytes) {
    if (statedBytes.isPresent() || sizing.isEmpty() || machineBytes.isEmpty()) {
      return statedBytes;
    }
    long shareBytes = (long) (sizing.get().share() * (double) machineBytes.getAsLong());
    return Optional.of(Math.max(2 * idleBytes, Math.min(shareBytes, sizing.get().maxBytes())));
  }
}
