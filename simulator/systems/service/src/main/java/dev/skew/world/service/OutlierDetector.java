package dev.skew.world.service;

import dev.skew.kernel.SimTime;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Ejects instances that fail repeatedly from load balancing, as Envoy's {@code consecutive_5xx}
 * outlier detection does with {@code always_eject_one_host}. Envoy's periodic sweep is computed
 * from timestamps, so detection needs no timer.
 */
public final class OutlierDetector {

  /** Envoy's default {@code interval}. An ejection ends only at a sweep. */
  private static final long SWEEP_NANOS = 10 * SimTime.SECOND;

  /** Envoy's default {@code max_ejection_time}. */
  private static final long MAX_EJECTION_NANOS = 5 * SimTime.MINUTE;

  private final Settings settings;
  private final Map<NodeId, Host> hosts = new TreeMap<>();
  private long detected;
  private long enforced;

  /**
   * When to eject an instance.
   *
   * @param baseNanos the length of a first ejection; repeated ones last a multiple of it
   * @param maxShare the fraction of instances that may be ejected at once; one always may be
   */
  public record Settings(boolean enabled, int consecutiveErrors, long baseNanos, double maxShare) {

    /** Envoy's defaults, switched off. */
    public static final Settings OFF = new Settings(false, 5, 30 * SimTime.SECOND, 0.1);

    public Settings {
      if (consecutiveErrors < 1 || baseNanos <= 0 || !(maxShare >= 0 && maxShare <= 1)) {
        throw new IllegalArgumentException(
            "errors and ejection time must be positive and the share in [0, 1], got %d, %d ns and %s"
                .formatted(consecutiveErrors, baseNanos, maxShare));
      }
    }
  }

  /** An instance that has failed at least once. */
  private static final class Host {
    int errors;
    long multiplier;
    long ejectedUntilNanos;
  }

  OutlierDetector(Settings settings) {
    this.settings = settings;
  }

  /** How often an instance reached the limit of consecutive errors. */
  public long detected() {
    return detected;
  }

  /** How many of those detections led to an ejection. */
  public long enforced() {
    return enforced;
  }

  /** The number of instances that are ejected at this time. */
  public long ejected(long nowNanos) {
    return hosts.values().stream().filter(host -> nowNanos < host.ejectedUntilNanos).count();
  }

  boolean isEjected(NodeId instance, long nowNanos) {
    Host host = hosts.get(instance);
    return host != null && nowNanos < host.ejectedUntilNanos;
  }

  /**
   * The instances to choose from. If fewer than half are healthy, Envoy's panic mode ignores
   * ejections.
   */
  List<NodeId> eligible(List<NodeId> instances, long nowNanos) {
    if (hosts.isEmpty()) {
      return instances;
    }
    List<NodeId> healthy = instances.stream().filter(each -> !isEjected(each, nowNanos)).toList();
    return 2 * healthy.size() < instances.size() ? instances : healthy;
  }

  /**
   * Records the outcome of an attempt.
   *
   * @param instances the size of the service
   */
  void record(NodeId instance, boolean failed, int instances, long nowNanos) {
    if (isEjected(instance, nowNanos)) {
      return;
    }
    if (!failed) {
      Host host = hosts.get(instance);
      if (host != null) {
        host.errors = 0;
      }
      return;
    }
    Host host = hosts.computeIfAbsent(instance, id -> new Host());
    if (++host.errors == settings.consecutiveErrors()) {
      host.errors = 0;
      detected++;
      long ejected = ejected(nowNanos);
      if (ejected == 0 || (ejected + 1.0) / instances <= settings.maxShare()) {
        eject(host, nowNanos);
      }
    }
  }

  /** Each ejection raises the multiplier, and each sweep that finds the instance back lowers it. */
  private void eject(Host host, long nowNanos) {
    enforced++;
    long healthySweeps = (nowNanos - host.ejectedUntilNanos) / SWEEP_NANOS;
    long maxMultiplier = Math.max(1, MAX_EJECTION_NANOS / settings.baseNanos());
    host.multiplier = Math.min(Math.max(0, host.multiplier - healthySweeps) + 1, maxMultiplier);
    long endNanos = nowNanos + host.multiplier * settings.baseNanos();
    host.ejectedUntilNanos = (endNanos + SWEEP_NANOS - 1) / SWEEP_NANOS * SWEEP_NANOS;
  }

  long estimatedBytes() {
    return hosts.size() * 80L;
  }
}
