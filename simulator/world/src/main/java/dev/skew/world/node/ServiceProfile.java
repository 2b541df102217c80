package dev.skew.world.node;

import dev.skew.world.network.Latency;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The capacity of a server process.
 *
 * @param message the CPU time per message, during which the next one waits
 * @param queueLimit the size of the input queue; further messages are dropped
 * @param boot the time from the start of the process until it serves
 * @param firstBoot the boot time for the first process of the machine
 * @param wakeUp the time from the arrival of a message at an idle process until it runs; null for
 *     no delay
 * @param host the CPUs that the machine shares with others; null for a dedicated one
 * @param gateway added to each client request and reply on a shared host; null for no gateway
 */
public record ServiceProfile(
    Latency message,
    int queueLimit,
    Latency boot,
    Latency firstBoot,
    @Nullable Latency wakeUp,
    @Nullable HostProcessors host,
    @Nullable Latency gateway) {

  public ServiceProfile {
    if (queueLimit < 1) {
      throw new IllegalArgumentException("queueLimit must be positive, got " + queueLimit);
    }
  }

  /** A machine with a dedicated CPU and no scheduling delay. */
  public ServiceProfile(Latency message, int queueLimit, Latency boot) {
    this(message, queueLimit, boot, boot, null, null, null);
  }

  public ServiceProfile withBootTimes(UnaryOperator<Latency> change) {
    return new ServiceProfile(
        message, queueLimit, change.apply(boot), change.apply(firstBoot), wakeUp, host, gateway);
  }
}
