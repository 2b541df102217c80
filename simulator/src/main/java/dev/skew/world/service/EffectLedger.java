package dev.skew.world.service;

import java.util.BitSet;

/** Which requests' writes have taken effect at an instance; on its disk, so a crash leaves it. */
public final class EffectLedger {

  private final BitSet applied = new BitSet(); // requests are numbered in sequence

  public boolean has(long request) {
    return applied.get(Math.toIntExact(request));
  }

  public void add(long request) {
    applied.set(Math.toIntExact(request));
  }

  /** Estimated heap of one bit per request. */
  public long estimatedBytes() {
    return applied.size() / Byte.SIZE;
  }
}
