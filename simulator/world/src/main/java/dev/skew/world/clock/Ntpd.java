package dev.skew.world.clock;

import dev.skew.world.clock.SourceStatus.State;
import java.util.List;

/** ntpd on Linux: the algorithms of {@link NtpDiscipline} and the resulting kernel state. */
public final class Ntpd implements TimeProgram {

  /** The kernel's loop removes an offset in about this many poll intervals. */
  private static final long POLLS_PER_SLEW = 4;

  private final NodeClock clock;
  private final NtpDiscipline discipline;

  private long syncedNanos = -1;
  private long syncedBoundNanos;

  public Ntpd(NodeClock clock, NtpSettings settings) {
    this.clock = clock;
    this.discipline = new NtpDiscipline(settings);
  }

  @Override
  public String name() {
    return "ntpd";
  }

  @Override
  public boolean isRunning() {
    return discipline.isRunning();
  }

  @Override
  public List<NtpEffect> start(long nowNanos) {
    return discipline.start();
  }

  /** The kernel finishes the correction that it was given, unless a step has cleared it. */
  @Override
  public List<NtpEffect> stop(long nowNanos) {
    discipline.stop();
    long remainingNanos = clock.pendingSlewNanos(nowNanos) + discipline.takeResidualNanos();
    long overNanos = (POLLS_PER_SLEW << discipline.pollExponent()) * 1_000_000_000L;
    return List.of(new NtpEffect.Slew(isKernelCleared() ? 0 : remainingNanos, overNanos));
  }

  @Override
  public List<NtpEffect> onTimer(long nowNanos, int source) {
    return discipline.onTimer(clock.monotonicNanos(nowNanos), source);
  }

  @Override
  public List<NtpEffect> onReply(long nowNanos, int source, NtpSample sample) {
    List<NtpEffect> effects = discipline.onReply(clock.monotonicNanos(nowNanos), source, sample);
    for (NtpEffect effect : effects) {
      if (effect instanceof NtpEffect.Synchronized synced) {
        syncedNanos = nowNanos;
        syncedBoundNanos = synced.errorBoundNanos();
      }
    }
    return effects;
  }

  /** ntpd learns of a step only from its next samples. */
  @Override
  public List<NtpEffect> onClockStepped(long nowNanos, long byNanos) {
    return List.of();
  }

  @Override
  public List<NtpEffect> addSource(long nowNanos, int source, NtpServer server) {
    return discipline.add(clock.monotonicNanos(nowNanos), source, server);
  }

  @Override
  public List<NtpEffect> removeSource(long nowNanos, int source) {
    discipline.remove(clock.monotonicNanos(nowNanos), source);
    return List.of();
  }

  @Override
  public Timex timex(long nowNanos) {
    Timex.Loop loop = Timex.Loop.on(discipline.pollExponent());
    if (isKernelCleared()) {
      return Timex.unsynchronized(discipline.frequencyPpb(), loop);
    }
    long maxErrorNanos = Timex.grownError(syncedBoundNanos, nowNanos - syncedNanos);
    return new Timex(
        clock.pendingSlewNanos(nowNanos) + discipline.residualNanos(),
        maxErrorNanos,
        discipline.jitterNanos(),
        discipline.frequencyPpb(),
        maxErrorNanos < Timex.MAX_ERROR_NANOS,
        loop);
  }

  @Override
  public List<NtpPeerStatus> peers(long nowNanos) {
    return discipline.peers(clock.monotonicNanos(nowNanos));
  }

  @Override
  public List<SourceStatus> sources(long nowNanos) {
    double now = clock.monotonicNanos(nowNanos) / 1e9;
    return discipline.activePeers().stream().map(peer -> status(peer, now)).toList();
  }

  /** ntpd has no estimate of the residual frequency or its error bound, so these are zero. */
  @Override
  public Tracking tracking(long nowNanos) {
    Timex kernel = timex(nowNanos);
    NtpPeer systemPeer =
        discipline.isSynchronized() && kernel.isSynchronized()
            ? discipline.activePeers().stream()
                .filter(peer -> peer.tally == '*')
                .findFirst()
                .orElse(null)
            : null;
    double offset = discipline.offsetNanos() / 1e9;
    return new Tracking(
        systemPeer == null ? null : systemPeer.server,
        (nowNanos - syncedNanos) / 1e9,
        kernel.offsetNanos() / 1e9,
        0 - offset,
        Math.abs(offset),
        0 - discipline.frequencyPpb() / 1e3,
        0,
        0,
        systemPeer == null ? 1 : systemPeer.delay,
        systemPeer == null ? 1 : kernel.maxErrorNanos() / 1e9,
        systemPeer == null ? 0 : 1 << discipline.pollExponent());
  }

  @Override
  public long estimatedBytes() {
    return 300 + discipline.activePeers().size() * 350L;
  }

  @Override
  public int stratum() {
    return discipline.stratum();
  }

  /**
   * A step clears the state that the daemon reported to the kernel ({@code ntp_clear} in Linux).
   */
  private boolean isKernelCleared() {
    return syncedNanos <= clock.steppedNanos();
  }

  private SourceStatus status(NtpPeer peer, double now) {
    SampleHistory history = peer.history();
    State state =
        switch (peer.tally) {
          case '*' -> State.SELECTED;
          case '+' -> State.NOT_COMBINED;
          case 'x' -> State.FALSETICKER;
          default -> peer.isReachable() && peer.jitter > 1 ? State.JITTERY : State.UNUSABLE;
        };
    return new SourceStatus(
        peer.server,
        state,
        discipline.pollExponent(),
        peer.reach,
        history.newest(now),
        history.statistics(now));
  }
}
