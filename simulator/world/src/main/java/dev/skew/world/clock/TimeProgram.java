package dev.skew.world.clock;

import java.util.List;

/**
 * A program that disciplines a clock: ntpd or chronyd. It reads the clock, and changes it only
 * through the effects that it returns. Times are virtual; a source is identified by its index.
 */
public interface TimeProgram {

  int UNSYNCHRONIZED_STRATUM = 16;

  /** The name under which it logs. */
  String name();

  boolean isRunning();

  /** One more than the stratum of its source; 16 while it is not synchronized. */
  int stratum();

  /** Starts without samples, with the frequency of the drift file. */
  List<NtpEffect> start(long nowNanos);

  List<NtpEffect> stop(long nowNanos);

  List<NtpEffect> onTimer(long nowNanos, int source);

  List<NtpEffect> onReply(long nowNanos, int source, NtpSample sample);

  /** Another program has stepped the clock. */
  List<NtpEffect> onClockStepped(long nowNanos, long byNanos);

  /** Starts to poll a source. The index is that of a removed source, or the next unused one. */
  List<NtpEffect> addSource(long nowNanos, int source, NtpServer server);

  List<NtpEffect> removeSource(long nowNanos, int source);

  /** The state that it has left in the kernel. */
  Timex timex(long nowNanos);

  /** Its state in the terms of {@code ntpq -p}. */
  List<NtpPeerStatus> peers(long nowNanos);

  /** Its state in the terms of {@code chronyc sources} and {@code chronyc sourcestats}. */
  List<SourceStatus> sources(long nowNanos);

  /** Its state in the terms of {@code chronyc tracking}. */
  Tracking tracking(long nowNanos);

  long estimatedBytes();
}
