package dev.skew.serve.sandbox;

import com.typesafe.config.Config;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.sandbox.SandboxException.Kind;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Divides a server's heap among its simulations, by their estimated size. Thread-safe. */
public final class MemoryBudget implements Exporter {

  /** How often a running simulation reports its size, in wall time. */
  static final long CHECK_INTERVAL_NANOS = 20_000_000;

  /** The maximum virtual time that a simulation may advance between opportunities for a check. */
  static final long MAX_STEP_NANOS = 100_000_000;

  /** A sandbox pauses just past its limit, and a replay must be able to get there again. */
  private static final double REPLAY_ALLOWANCE = 1.25;

  private static final Metric LOADED =
      Metric.gauge("skew_sandboxes_loaded", "Number of sandboxes in memory, by state.");
  private static final Metric USED =
      Metric.gauge(
          "skew_memory_estimated_bytes",
          "Estimated heap of sandboxes and replays in bytes, by state.");
  private static final Metric BUDGET =
      Metric.gauge("skew_memory_budget_bytes", "Memory budgets in bytes.");
  private static final Metric EXCEEDED =
      Metric.counter(
          "skew_memory_budget_exceeded_total",
          "Number of times that a simulation exceeded a memory budget.");
  private static final Metric EVICTIONS =
      Metric.counter(
          "skew_sandbox_evictions_total",
          "Number of idle sandboxes that were unloaded to free memory.");

  private final long sandboxBytes;
  private final long totalBytes;

  /** The least recently used comes first. */
  private final Set<Lease> leases = new LinkedHashSet<>();

  private long overSandboxCount;
  private long overTotalCount;
  private long evictionCount;

  MemoryBudget(long sandboxBytes, long totalBytes) {
    this.sandboxBytes = sandboxBytes;
    this.totalBytes = totalBytes;
  }

  /** Reads the section {@code skew.limits}. */
  public static MemoryBudget of(Config limits) {
    long heap = Runtime.getRuntime().maxMemory();
    long sandbox = limits.getBytes("sandbox-memory");
    long total = limits.getBytes("total-memory");
    total = total == 0 ? Math.max(heap / 2, sandbox) : total;
    return new MemoryBudget(Math.min(sandbox == 0 ? heap / 4 : sandbox, total), total);
  }

  public long sandboxBytes() {
    return sandboxBytes;
  }

  /** Why a scenario with these rules is too large to start; empty if it fits. */
  public Optional<String> rejectionReason(Scenario scenario, List<RuleGroup> rules) {
    long bytes = MemoryEstimate.initialBytes(scenario, rules);
    return bytes > sandboxBytes ? Optional.of(tooLarge(bytes)) : Optional.empty();
  }

  private String tooLarge(long bytes) {
    return ("the simulation needs about %d MiB, and skew.limits.sandbox-memory is %d MiB;"
            + " use fewer nodes, keys, requests or rules, or raise the limit and the heap (-Xmx)")
        .formatted((bytes >> 20) + 1, sandboxBytes >> 20);
  }

  /**
   * Registers a sandbox.
   *
   * @param unload called while it is idle and its memory is needed; must not block
   */
  Lease lease(Runnable unload) {
    return register(new Lease(unload, true));
  }

  /** Registers a replay, which is never idle. */
  Lease leaseForReplay() {
    return register(new Lease(() -> {}, false));
  }

  /**
   * Holds memory for as long as some other work than a simulation takes.
   *
   * @throws SandboxException if the budget has no room for it
   */
  public <T> T withRoomFor(long bytes, Supplier<T> work) {
    try (Lease lease = leaseForReplay()) {
      Optional<SandboxException> refusal = lease.resize(bytes, /* isReplay= */ false);
      if (refusal.isPresent()) {
        throw refusal.get();
      }
      return work.get();
    }
  }

  private synchronized Lease register(Lease lease) {
    leases.add(lease);
    return lease;
  }

  private synchronized Optional<SandboxException> resize(
      Lease lease, long bytes, boolean isReplay) {
    lease.bytes = bytes;
    lease.isIdle = false;
    leases.add(lease);
    if (bytes > sandboxBytes * (isReplay ? REPLAY_ALLOWANCE : 1)) {
      overSandboxCount++;
      return Optional.of(new SandboxException(Kind.CONFLICT, tooLarge(bytes)));
    }
    long used = unloadIdle();
    // Only simulations of at least average size are stopped, so that small ones keep running.
    if (used > totalBytes && bytes >= used / leases.size()) {
      overTotalCount++;
      return Optional.of(
          new SandboxException(
              Kind.UNAVAILABLE,
              ("running simulations have reached skew.limits.total-memory (%d MiB);"
                      + " pause or delete another sandbox and retry, or raise the limit")
                  .formatted(totalBytes >> 20)));
    }
    return Optional.empty();
  }

  /** Unloads idle simulations until the rest fit, and returns the size of the rest. */
  private long unloadIdle() {
    long used = leases.stream().mapToLong(each -> each.bytes).sum();
    for (Iterator<Lease> all = leases.iterator(); used > totalBytes && all.hasNext(); ) {
      Lease each = all.next();
      if (each.isIdle) {
        all.remove();
        used -= each.bytes;
        evictionCount++;
        each.unload.run();
      }
    }
    return used;
  }

  @Override
  public synchronized void collect(MetricSink sink) {
    for (boolean isIdle : List.of(false, true)) {
      Labels state = Labels.of("state", isIdle ? "idle" : "running");
      List<Lease> held = leases.stream().filter(each -> each.isIdle == isIdle).toList();
      sink.sample(LOADED, state, (double) held.stream().filter(each -> each.isSandbox).count());
      sink.sample(USED, state, (double) held.stream().mapToLong(each -> each.bytes).sum());
    }
    sink.sample(BUDGET, Labels.of("budget", "sandbox"), (double) sandboxBytes);
    sink.sample(BUDGET, Labels.of("budget", "total"), (double) totalBytes);
    sink.sample(EXCEEDED, Labels.of("budget", "sandbox"), (double) overSandboxCount);
    sink.sample(EXCEEDED, Labels.of("budget", "total"), (double) overTotalCount);
    sink.sample(EVICTIONS, Labels.EMPTY, (double) evictionCount);
  }

  /** The memory reservation of one simulation. */
  final class Lease implements AutoCloseable {

    private final Runnable unload;
    private final boolean isSandbox;
    private long bytes;
    private boolean isIdle;

    private Lease(Runnable unload, boolean isSandbox) {
      this.unload = unload;
      this.isSandbox = isSandbox;
    }

    /** Reports the size of a running simulation, and returns the limit at which it must stop. */
    Optional<SandboxException> resize(long newBytes, boolean isReplay) {
      return MemoryBudget.this.resize(this, newBytes, isReplay);
    }

    /** Marks it as just used and not running, so that it can be unloaded. */
    void idle() {
      synchronized (MemoryBudget.this) {
        isIdle = true;
        leases.remove(this);
        leases.add(this);
      }
    }

    @Override
    public void close() {
      synchronized (MemoryBudget.this) {
        leases.remove(this);
      }
    }
  }
}
