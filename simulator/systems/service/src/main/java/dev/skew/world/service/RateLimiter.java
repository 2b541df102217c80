package dev.skew.world.service;

import dev.skew.kernel.SimTime;
import dev.skew.world.application.Kind;
import dev.skew.world.sampling.LoadGauge;

/** One instance's part of a rate limit, as a token bucket that holds the tokens of one second. */
final class RateLimiter {
  private final ServiceContext context;
  private final Kind.External settings;
  private final LoadGauge load;
  private double tokens = Double.MAX_VALUE;
  private long updatedNanos;

  RateLimiter(ServiceContext context, Kind.External settings) {
    this.context = context;
    this.settings = settings;
    this.load = context.sampling.gauge("the rate limit of " + context.service().name());
  }

  /** Takes tokens for some requests, and returns how many got none. */
  int excess(int count) {
    String service = context.service().name();
    double limit =
        context.conditions().rateLimits().getOrDefault(service, settings.requestsPerSecond());
    if (limit == 0) {
      return 0;
    }
    double perSecond = limit / context.graph().instancesOf(service).size();
    load.addWork(count / perSecond * SimTime.SECOND);
    double capacity = Math.max(1, perSecond);
    double earned = perSecond * (context.nowNanos() - updatedNanos) / SimTime.SECOND;
    updatedNanos = context.nowNanos();
    // Sampled requests stand for those since the previous sample, which use tokens as they accrue.
    tokens = count == 1 ? Math.min(capacity, tokens + earned) : Math.min(capacity, tokens) + earned;
    int allowed = (int) Math.min(count, tokens);
    tokens -= allowed;
    return count - allowed;
  }
}
