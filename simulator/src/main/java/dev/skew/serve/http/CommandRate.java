package dev.skew.serve.http;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** Refuses more commands to a sandbox than it can take in ten seconds. Any thread may use it. */
final class CommandRate {

  private static final int SECONDS = 10;

  private final int perSecond;
  private final LongSupplier nanoClock;
  private final Map<String, Integer> given = new HashMap<>();
  private long sinceNanos;

  CommandRate(int perSecond) {
    this(perSecond, System::nanoTime);
  }

  CommandRate(int perSecond, LongSupplier nanoClock) {
    this.perSecond = perSecond;
    this.nanoClock = nanoClock;
    this.sinceNanos = nanoClock.getAsLong();
  }

  /**
   * Counts a command.
   *
   * @throws Problem when it is one too many
   */
  synchronized void count(String sandbox) {
    long nowNanos = nanoClock.getAsLong();
    if (nowNanos - sinceNanos >= SECONDS * 1_000_000_000L) {
      given.clear();
      sinceNanos = nowNanos;
    }
    if (given.merge(sandbox, 1, Integer::sum) > perSecond * SECONDS) {
      throw new Problem(
              StatusCodes.TOO_MANY_REQUESTS,
              "rate limit exceeded: a sandbox accepts %d commands per %d seconds; retry later"
                  .formatted(perSecond * SECONDS, SECONDS))
          .with("limit", perSecond);
    }
  }
}
