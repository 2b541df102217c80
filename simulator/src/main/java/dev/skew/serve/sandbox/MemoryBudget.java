package dev.skew.serve.sandbox;

import com.typesafe.config.Config;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.sandbox.SandboxException.Kind;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Divides a server's heap among its simulations, by their estimated size. Thread-safe. */
public final class MemoryBudget {

  /** How often a running simulation reports its size, in wall time. */
  static final long CHECK_INTERVAL_NANOS = 20_000_000;

  /** The maximum virtual time that a simulation may advance between opportunities for a check. */
  static final long MAX_STEP_NANOS = 100_000_000;

  /** A sandbox pauses just past its limit, and a replay must be able to get there again. */
  private static final double REPLAY_ALLOWANCE = 1.25;

  private final long sandboxBytes;
  private final long totalBytes;

  /** The least recently used comes first. */
  private final Set<Lease> leases = new LinkedHashSet<>();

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
   * Registers a simulation.
   *
   * @param unload called while it is idle and its memory is needed; must not block
   */
  synchronized Lease lease(Runnable unload) {
    Lease lease = new Lease(unload);
    leases.add(lease);
    return lease;
  }

  private synchronized Optional<SandboxException> resize(
      Lease lease, long bytes, boolean isReplay) {
    lease.bytes = bytes;
    lease.isIdle = false;
    leases.add(lease);
    if (bytes > sandboxBytes * (isReplay ? REPLAY_ALLOWANCE : 1)) {
      return Optional.of(new SandboxException(Kind.CONFLICT, tooLarge(bytes)));
    }
    long used = unloadIdle();
    // Only simulations of at least average size are stopped, so that small ones keep running.
    if (used > totalBytes && bytes >= used / leases.size()) {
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
        each.unload.run();
      }
    }
    return used;
  }

  /** The memory reservation of one simulation. */
  final class Lease implements AutoCloseable {

    private final Runnable unload;
    private long bytes;
    private boolean isIdle;

    private Lease(Runnable unload) {
      this.unload = unload;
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
