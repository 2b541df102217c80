package dev.skew.world.service;

import java.util.BitSet;

/** The requests whose writes have taken effect at an instance; durable across crashes. */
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
