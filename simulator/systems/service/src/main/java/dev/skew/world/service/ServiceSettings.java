package dev.skew.world.service;

import dev.skew.world.network.Latency;

/**
 * The configuration of one service.
 *
 * @param concurrency the maximum requests in progress per instance, including those that wait for a
 *     dependency (the threads of a servlet container)
 * @param queueLimit the maximum queued requests; more are rejected
 * @param work the duration of its own work per request
 * @param stateful whether writes take effect here; callers then route by key
 * @param idempotent whether it deduplicates writes
 * @param latencyClock the clock by which it prefers fast instances, if any
 */
public record ServiceSettings(
    String name,
    int concurrency,
    int queueLimit,
    Latency work,
    LoadShedding shedding,
    boolean stateful,
    boolean idempotent,
    LatencyClock latencyClock,
    Trouble trouble) {

  public ServiceSettings {
    if (concurrency < 1 || queueLimit < 0) {
      throw new IllegalArgumentException(
          "concurrency must be positive and the queue not negative, got "
              + concurrency
              + " and "
              + queueLimit);
    }
  }

  public ServiceSettings withShedding(LoadShedding other) {
    return new ServiceSettings(
        name, concurrency, queueLimit, work, other, stateful, idempotent, latencyClock, trouble);
  }

  public ServiceSettings withTrouble(Trouble other) {
    return new ServiceSettings(
        name, concurrency, queueLimit, work, shedding, stateful, idempotent, latencyClock, other);
  }

  public ServiceSettings withIdempotency(boolean on) {
    return new ServiceSettings(
        name, concurrency, queueLimit, work, shedding, stateful, on, latencyClock, trouble);
  }
}
