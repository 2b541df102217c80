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

  private final boolean hasOwnState;

  /** False while the constructor of {@link Random} sets its first seed. */
  private final boolean isConstructed;

  public ProcessRandom() {
    super(0);
    this.hasOwnState = false;
    this.isConstructed = true;
  }

  public ProcessRandom(long seed) {
    super(seed);
    this.hasOwnState = true;
    this.isConstructed = true;
  }

  /** In place of {@code ThreadLocalRandom.current()}. */
  public static ProcessRandom current() {
    return SHARED;
  }

  /** A seed for a shared instance, such as Scala's, applies only to the process that sets it. */
  @Override
  public synchronized void setSeed(long seed) {
    if (hasOwnState || !isConstructed) {
      super.setSeed(seed);
    } else {
      SimulatedProcess.current().ownCopies().put(this, new ProcessRandom(seed));
    }
  }

  @Override
  protected int next(int bits) {
    if (hasOwnState) {
      return super.next(bits);
    }
    SimulatedProcess process = SimulatedProcess.current();
    return process.ownCopies().get(this) instanceof ProcessRandom seeded
        ? seeded.next(bits)
        : (int) (process.random().nextLong() >>> (Long.SIZE - bits));
  }

  /** {@link Random} keeps a second value for the next call, which another run could take. */
  @Override
  public synchronized double nextGaussian() {
    if (hasOwnState) {
      return super.nextGaussian();
    }
    SimulatedProcess process = SimulatedProcess.current();
    return process.ownCopies().get(this) instanceof ProcessRandom seeded
        ? seeded.nextGaussian()
        : process.random().nextGaussian();
  }
}
