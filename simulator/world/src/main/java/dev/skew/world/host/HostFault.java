package dev.skew.world.host;

import dev.skew.world.fault.Fault;

/** A process that takes resources from the server on its host. */
public sealed interface HostFault extends Fault {

  /** The process name that makes a leak part of the server itself. */
  String SERVER = "server";

  /** The name of the process and of its unit. */
  String process();

  /** Threads that are always runnable. */
  record CpuHog(String process, int threads) implements HostFault {
    public CpuHog {
      requireOwnProcess(process);
      requireRange("threads", threads, 1024);
    }
  }

  /** Sequential reads that keep {@code depth} requests in the disk's queue. */
  record IoHog(String process, int depth) implements HostFault {
    public IoHog {
      requireOwnProcess(process);
      requireRange("depth", depth, 1024);
    }
  }

  /** Short outgoing connections, each of which leaves a tracking entry behind. */
  record ConnectionFlood(String process, double perSecond) implements HostFault {
    public ConnectionFlood {
      requireOwnProcess(process);
      requireRate(perSecond);
    }
  }

  /** A process that leaks a resource. */
  sealed interface Growth extends HostFault {

    double perSecond();

    /** The amount at which it stops growing; 0 for none. */
    long limit();
  }

  /** Anonymous memory, in bytes. */
  record MemoryLeak(String process, double perSecond, long limit) implements Growth {
    public MemoryLeak {
      requireRate(perSecond);
    }
  }

  /** Open files. */
  record DescriptorLeak(String process, double perSecond, long limit) implements Growth {
    public DescriptorLeak {
      requireRate(perSecond);
    }
  }

  /** A log file that is not rotated, in bytes. */
  record LogGrowth(String process, double perSecond, long limit) implements Growth {
    public LogGrowth {
      requireOwnProcess(process);
      requireRate(perSecond);
    }
  }

  /** Empty files in a spool directory. */
  record InodeLeak(String process, double perSecond, long limit) implements Growth {
    public InodeLeak {
      requireOwnProcess(process);
      requireRate(perSecond);
    }
  }

  private static void requireOwnProcess(String process) {
    if (process.equals(SERVER)) {
      throw new IllegalArgumentException(
          "--process server applies only to memory-leak and fd-leak; choose another name");
    }
  }

  private static void requireRate(double perSecond) {
    if (!(perSecond > 0 && perSecond <= 1e12)) {
      throw new IllegalArgumentException("rate must be above 0 and at most 10^12 per second");
    }
  }

  private static void requireRange(String name, int value, int max) {
    if (value < 1 || value > max) {
      throw new IllegalArgumentException(
          "%s must be in [1, %d], got %d".formatted(name, max, value));
    }
  }
}
