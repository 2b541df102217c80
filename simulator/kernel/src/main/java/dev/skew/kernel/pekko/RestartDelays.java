package dev.skew.kernel.pekko;

import dev.skew.kernel.RandomSource;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.internal.RestartSupervisor;
import scala.concurrent.duration.FiniteDuration;

/**
 * Computes restart backoff with Pekko's formula and seeded jitter. Pekko uses {@code
 * ThreadLocalRandom.nextDouble}, which differs between JDK 17 and 25, so the thread's generator is
 * also reseeded afterward.
 */
final class RestartDelays {

  private final RandomSource random;
  private final ThreadRandom threadRandom;

  RestartDelays(RandomSource random, ThreadRandom threadRandom) {
    this.random = random;
    this.threadRandom = threadRandom;
  }

  /** Returns the delay to use instead of the one that Pekko computed. */
  FiniteDuration delayOf(RestartSupervisor<?, ?> supervisor, FiniteDuration pekkoDelay) {
    if (!(supervisor.org$apache$pekko$actor$typed$internal$RestartSupervisor$$strategy
        instanceof SupervisorStrategy.Backoff backoff)) {
      return pekkoDelay;
    }
    // The supervisor has counted this restart already.
    int previousRestarts =
        supervisor.org$apache$pekko$actor$typed$internal$RestartSupervisor$$restartCount() - 1;
    FiniteDuration baseDelay =
        RestartSupervisor.calculateDelay(
            previousRestarts, backoff.minBackoff(), backoff.maxBackoff(), 0);
    threadRandom.reseed(random.nextLong());
    double factor = 1 + random.nextDouble() * backoff.randomFactor();
    return FiniteDuration.apply(Math.round(baseDelay.toNanos() * factor), TimeUnit.NANOSECONDS);
  }
}
