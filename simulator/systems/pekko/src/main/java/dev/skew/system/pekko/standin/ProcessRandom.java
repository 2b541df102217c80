package dev.skew.system.pekko.standin;

import dev.skew.system.pekko.process.SimulatedProcess;
import java.util.Random;

/**
 * Takes the place of {@link Random} and of {@code ThreadLocalRandom}. Without a seed of its own, it
 * has no state and draws from the current process, so all nodes and runs can share an instance.
 */
public class ProcessRandom extends Random {

  private static final long serialVersionUID = 1L;
  private static final ProcessRandom SHARED = new ProcessRandom();

  private boolean isSeeded;

  public ProcessRandom() {
    super(0);
    isSeeded = false;
  }

  public ProcessRandom(long seed) {
    super(seed);
    isSeeded = true;
  }

  /** In place of {@code ThreadLocalRandom.current()}. */
  public static ProcessRandom current() {
    return SHARED;
  }

  @Override
  public synchronized void setSeed(long seed) {
    super.setSeed(seed);
    isSeeded = true;
  }

  @Override
  protected int next(int bits) {
    return isSeeded
        ? super.next(bits)
        : (int) (SimulatedProcess.current().random().nextLong() >>> (Long.SIZE - bits));
  }

  /** {@link Random} keeps a second value for the next call, which another run could take. */
  @Override
  public synchronized double nextGaussian() {
    return isSeeded ? super.nextGaussian() : SimulatedProcess.current().random().nextGaussian();
  }
}
