package dev.skew.serve.http.sandbox;

import dev.skew.serve.http.routing.HttpProblem;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Limits the commands per sandbox in ten-second windows. Thread-safe. */
public final class CommandRateLimiter {

  private static final int WINDOW_SECONDS = 10;

  private final int perSecond;
  private final LongSupplier nanoClock;
  private final Map<String, Integer> counts = new HashMap<>();
  private long windowStartNanos;

  public CommandRateLimiter(int perSecond, LongSupplier nanoClock) {
    this.perSecond = perSecond;
    this.nanoClock = nanoClock;
    this.windowStartNanos = nanoClock.getAsLong();
  }

  /**
   * Counts a command.
   *
   * @throws HttpProblem if the limit is exceeded
   */
  synchronized void acquire(String sandbox) {
    long nowNanos = nanoClock.getAsLong();
    if (nowNanos - windowStartNanos >= WINDOW_SECONDS * 1_000_000_000L) {
      counts.clear();
      windowStartNanos = nowNanos;
    }
    if (counts.merge(sandbox, 1, Integer::sum) > perSecond * WINDOW_SECONDS) {
      throw HttpProblem.tooMany(
              "rate limit exceeded: a sandbox accepts %d commands per %d seconds; retry later"
                  .formatted(perSecond * WINDOW_SECONDS, WINDOW_SECONDS))
          .with("limit", perSecond);
    }
  }
}
