package dev.skew.world.clock;

/** An action requested by the NTP daemon, to be executed in list order. */
public sealed interface NtpEffect {

  /**
   * Polls a server; a reply goes to {@link NtpDiscipline#onReply}. A missing reply need not be
   * reported, because the reach register records it.
   */
  record Poll(int server) implements NtpEffect {}

  /**
   * Calls {@link NtpDiscipline#onTimer} for the server after a delay on the node's clock. A server
   * may have several timers; all are dropped when the daemon stops or restarts.
   */
  record SetTimer(int server, long localNanos) implements NtpEffect {}

  /** Sets a timer as {@link SetTimer} does, and cancels the earlier timers of the server. */
  record ReplaceTimer(int server, long localNanos) implements NtpEffect {}

  /**
   * chronyd writes a log line.
   *
   * @param source the source that it concerns, or empty
   * @param limitNanos the {@code maxchange} that the offset exceeds, or zero
   */
  record Logged(ChronyMessage message, String source, long offsetNanos, long limitNanos)
      implements NtpEffect {}

  /** {@link NodeClock#step}. */
  record Step(long deltaNanos) implements NtpEffect {}

  /** {@link NodeClock#slew}. */
  record Slew(long amountNanos, long overNanos) implements NtpEffect {}

  /** {@link NodeClock#setFrequency}. */
  record SetFrequency(long ppb) implements NtpEffect {}

  /**
   * The selected server has replied, which bounds the clock's error.
   *
   * @param errorBoundNanos the bound for {@link TrueTime#synced}: the offset still to be slewed
   *     plus the server's root distance
   */
  record Synchronized(int server, long errorBoundNanos) implements NtpEffect {}

  /**
   * The offset suddenly exceeds the step threshold; the daemon waits to see whether it persists.
   */
  record SpikeDetected(long offsetNanos) implements NtpEffect {}

  /** The daemon has exited because the offset exceeds the panic threshold. */
  record Panicked(long offsetNanos) implements NtpEffect {}
}
