package dev.skew.world.service;

import dev.skew.kernel.RandomSource;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Prefers the faster instances of a service, as resolvers do with name servers: it draws a bound up
 * to the highest smoothed latency and picks an instance within it.
 *
 * <p>The draw assumes that latencies are not negative, which fails if the clock goes back. If all
 * are negative, the selection panics, and without further calls no measurement can repair it
 * (Cloudflare's RRDNS on 2017-01-01; Go's {@code rand.Int63n} panics for n <= 0).
 */
final class LatencyScores {

  /** The gain of a smoothed round-trip time (RFC 6298 section 2). */
  private static final int GAIN = 8;

  private final RandomSource random;
  private final Map<NodeId, Long> smoothed = new HashMap<>(); // never iterated

  LatencyScores(RandomSource random) {
    this.random = random;
  }

  void record(NodeId instance, long nanos) {
    Long before = smoothed.get(instance);
    smoothed.put(instance, before == null ? nanos : before + (nanos - before) / GAIN);
  }

  /**
   * Picks an instance; empty if the selection panics.
   *
   * @param instances the instances, at least one; unmeasured ones come first
   */
  Optional<NodeId> choose(List<NodeId> instances) {
    long longest = Long.MIN_VALUE;
    for (NodeId instance : instances) {
      Long latency = smoothed.get(instance);
      if (latency == null) {
        return Optional.of(instance);
      }
      longest = Math.max(longest, latency);
    }
    if (longest < 0) {
      return Optional.empty();
    }
    return Optional.of(pickWithin(instances, random.nextLong(longest + 1)));
  }

  private NodeId pickWithin(List<NodeId> instances, long bound) {
    List<NodeId> within = new ArrayList<>();
    NodeId fastest = instances.get(0);
    for (NodeId instance : instances) {
      if (latency(instance) <= bound) {
        within.add(instance);
      }
      fastest = latency(instance) < latency(fastest) ? instance : fastest;
    }
    return within.isEmpty() ? fastest : within.get(random.nextInt(within.size()));
  }

  private long latency(NodeId instance) {
    return smoothed.getOrDefault(instance, 0L);
  }
}
