package dev.skew.world.clock;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayList;
import java.util.List;

/**
 * The algorithms of ntpd 4.2.8 (RFC 5905) as a pure state machine: it takes the node's monotonic
 * time and returns {@link NtpEffect}s.
 *
 * <p>It models the reach register, clock filter, intersection algorithm, iburst, the loop filter
 * and its states, a step for an offset above 128 ms that persists for 300 s, a panic above 1000 s,
 * and a poll interval that grows while jitter dominates the offset. Slewing approximates the
 * exponential of the kernel's phase-locked loop (used unless {@code disable kernel} is set) with
 * one linear piece per poll interval, within 500 ppm: 256 s to 1/e at 64 s polls. It omits the
 * cluster algorithm (one survivor is selected, without averaging), the huff-n'-puff filter and leap
 * warnings.
 */
public final class NtpDiscipline {

  static final long MAX_FREQUENCY_PPB = 500_000;

  private static final double STEP_THRESHOLD = 0.128;
  private static final double STEP_OUT_SECONDS = 300;
  private static final double PANIC_THRESHOLD = 1000;
  private static final double MAX_DISTANCE = 1.5;
  private static final double BURST_SPACING_SECONDS = 2;
  private static final int ALLAN_EXPONENT = 11;
  private static final int POLL_LIMIT = 30;
  private static final int POLL_GATE = 4;
  private static final int UNREACHABLE_LIMIT = 10;
  private static final double PLL = 4; // SHIFT_PLL of Linux's ntp.c; ntpd's own loop has 16
  private static final double FLL = 0.25;
  private static final double JITTER_AVERAGE = 8;
  private static final double PRECISION = 1e-6;

  private final NtpSettings settings;
  private final List<NtpPeer> peers = new ArrayList<>();
  private final List<NtpEffect> effects = new ArrayList<>();

  private boolean running;
  private State state = State.NEVER_SET;
  private boolean allowsAnyOffset;
  private int poll;
  private int pollCounter;
  private int systemPeer = -1;
  private double usedEpoch = -1;
  private double lastOffset;
  private double jitter;
  private double clockEpoch;
  private double residual; // seconds of offset not yet assigned to a slew
  private double slewing; // seconds of offset in the current slew
  private double slewStart;
  private double slewLength;
  private double frequency; // current correction, as a ratio
  private boolean hasDriftFile;

  /** The states of ntpd's loop filter. */
  enum State {
    /** Neither frequency nor offset is known. */
    NEVER_SET,
    /** Frequency known from the drift file, offset not. */
    FREQUENCY_SET,
    /** Measuring the frequency. */
    FREQUENCY,
    /** Locked to the server. */
    SYNC,
    /** Waiting to see whether an offset above the step threshold persists. */
    SPIKE
  }

  public NtpDiscipline(NtpSettings settings) {
    this.settings = settings;
    settings.servers().forEach(server -> peers.add(new NtpPeer(server)));
  }

  /** Starts or restarts the daemon, keeping only the frequency, as the drift file does. */
  public List<NtpEffect> start() {
    running = true;
    state = hasDriftFile ? State.FREQUENCY_SET : State.NEVER_SET;
    frequency = hasDriftFile ? frequency : 0;
    allowsAnyOffset = settings.allowsAnyFirstOffset();
    systemPeer = -1;
    clearSamples();
    effects.add(new NtpEffect.SetFrequency(ppb(frequency)));
    for (int server = 0; server < peers.size(); server++) {
      peers.get(server).timers = 0;
      setTimer(0, server, 0.1 * (server + 1));
    }
    return drainEffects();
  }

  /** Stops the daemon; the clock keeps its frequency. */
  public void stop() {
    running = false;
    systemPeer = -1;
  }

  /** Handles the expiry of a server's poll timer. */
  public List<NtpEffect> onTimer(long monotonicNanos, int server) {
    if (!running) {
      return List.of();
    }
    double now = seconds(monotonicNanos);
    NtpPeer peer = peers.get(server);
    peer.timers--;
    if (peer.isRemoved) {
      return List.of();
    }
    if (now < peer.dueSeconds) {
      if (peer.timers == 0) { // the clock slowed down; otherwise a step set another
        setTimer(now, server, peer.dueSeconds - now);
      }
      return drainEffects();
    }
    peer.onPoll();
    effects.add(new NtpEffect.Poll(server));
    setTimer(now, server, secondsToNextPoll(peer));
    if (!peer.isReachable() && server == systemPeer) {
      select(now);
    }
    if (server == (systemPeer < 0 ? peers.indexOf(activePeers().get(0)) : systemPeer)
        && now >= slewStart + slewLength) {
      startSlew(now);
    }
    return drainEffects();
  }

  public List<NtpEffect> onReply(long monotonicNanos, int server, NtpSample sample) {
    if (!running || peers.get(server).isRemoved) {
      return List.of();
    }
    double now = seconds(monotonicNanos);
    peers.get(server).onReply(now, sample);
    select(now);
    if (server == systemPeer && peers.get(server).epoch > usedEpoch) {
      usedEpoch = peers.get(server).epoch;
      discipline(now, peers.get(server));
    } else if (server == systemPeer && state != State.NEVER_SET && state != State.SPIKE) {
      // There is no new offset, but the reply renews the error bound.
      effects.add(new NtpEffect.Synchronized(server, errorBoundNanos(now, peers.get(server))));
    }
    return drainEffects();
  }

  /** Starts to poll a server, at the index of a removed one or at the next unused index. */
  List<NtpEffect> add(long monotonicNanos, int index, NtpServer server) {
    if (index == peers.size()) {
      peers.add(new NtpPeer(server));
    }
    NtpPeer peer = peers.get(index);
    peer.isRemoved = false;
    peer.burstLeft = settings.isBurstAtStart() ? NtpPeer.FILTER_SIZE : 0;
    if (running) {
      setTimer(seconds(monotonicNanos), index, BURST_SPACING_SECONDS);
    }
    return drainEffects();
  }

  void remove(long monotonicNanos, int index) {
    NtpPeer peer = peers.get(index);
    peer.isRemoved = true;
    peer.lastReplySeconds = -1;
    peer.clear();
    if (running) {
      select(seconds(monotonicNanos));
    }
  }

  /** The servers that have not been removed. */
  List<NtpPeer> activePeers() {
    return peers.stream().filter(peer -> !peer.isRemoved).toList();
  }

  int pollExponent() {
    return poll;
  }

  /** Returns and clears the offset not yet assigned to a slew. */
  long takeResidualNanos() {
    long taken = residualNanos();
    residual = 0;
    return taken;
  }

  public boolean isRunning() {
    return running;
  }

  /** Whether the clock is synchronized, as in the kernel's status. */
  public boolean isSynchronized() {
    return running && systemPeer >= 0 && state != State.NEVER_SET && state != State.FREQUENCY_SET;
  }

  /** One more than the stratum of the system peer, or 16 without one. */
  public int stratum() {
    return isSynchronized() ? peers.get(systemPeer).server.stratum() + 1 : 16;
  }

  /** The current frequency correction, in parts per billion. */
  public long frequencyPpb() {
    return ppb(frequency);
  }

  /** The last offset that the loop processed, in nanoseconds; positive if this clock is behind. */
  public long offsetNanos() {
    return nanos(lastOffset);
  }

  /** The part of that offset not yet assigned to a slew. */
  public long residualNanos() {
    return nanos(residual);
  }

  /** The RMS difference between successive offsets. */
  public long jitterNanos() {
    return nanos(jitter);
  }

  /** The lines of {@code ntpq -p}. */
  public List<NtpPeerStatus> peers(long monotonicNanos) {
    double now = seconds(monotonicNanos);
    List<NtpPeerStatus> lines = new ArrayList<>();
    for (NtpPeer peer : activePeers()) {
      long sinceReply = peer.lastReplySeconds < 0 ? -1 : (long) (now - peer.lastReplySeconds);
      var filtered =
          new NtpPeerStatus.Filtered(peer.delay * 1e3, peer.offset * 1e3, peer.jitter * 1e3);
      lines.add(
          new NtpPeerStatus(peer.tally, peer.server, sinceReply, 1L << poll, peer.reach, filtered));
    }
    return lines;
  }

  /** Resets the filters at startup and after a step, which invalidates old samples. */
  private void clearSamples() {
    poll = settings.minPoll();
    pollCounter = 0;
    residual = 0;
    slewing = 0;
    usedEpoch = -1;
    jitter = PRECISION;
    for (NtpPeer peer : peers) {
      peer.clear();
      peer.burstLeft = settings.isBurstAtStart() ? NtpPeer.FILTER_SIZE : 0;
    }
  }

  private double secondsToNextPoll(NtpPeer peer) {
    if (peer.burstLeft > 0) {
      peer.burstLeft--;
      peer.unreachablePolls = 0;
      return peer.burstLeft == 0 ? 1L << poll : BURST_SPACING_SECONDS;
    }
    if (peer.isReachable()) {
      peer.unreachablePolls = 0;
    } else if (++peer.unreachablePolls > UNREACHABLE_LIMIT) {
      poll = Math.min(settings.maxPoll(), poll + 1); // ntpd backs off from a dead server
      peer.unreachablePolls = 0;
      peer.burstLeft = settings.isBurstAtStart() ? 1 : 0;
    }
    return 1L << poll;
  }

  /** Selects the system peer. */
  private void select(double now) {
    systemPeer =
        NtpSelection.select(peers, now, MAX_DISTANCE, systemPeer, settings.selectsByDistance());
  }

  /** The loop filter: {@code local_clock()} of ntp_loopfilter.c. */
  private void discipline(double now, NtpPeer peer) {
    double offset = peer.offset;
    if (Math.abs(offset) > PANIC_THRESHOLD && !allowsAnyOffset) {
      stop();
      effects.add(new NtpEffect.Panicked(nanos(offset)));
      return;
    }
    double sinceUpdate = now - clockEpoch;
    if (Math.abs(offset) > STEP_THRESHOLD) {
      onLargeOffset(now, offset, sinceUpdate);
      return;
    }
    allowsAnyOffset = false;
    stopSlew(now);
    double change = Math.max(Math.abs(offset - lastOffset), PRECISION);
    jitter =
        StrictMath.sqrt(jitter * jitter + (change * change - jitter * jitter) / JITTER_AVERAGE);
    if (state == State.FREQUENCY && sinceUpdate < STEP_OUT_SECONDS) {
      startSlew(now);
      effects.add(new NtpEffect.Synchronized(systemPeer, errorBoundNanos(now, peer)));
      return;
    }
    if (state == State.FREQUENCY) {
      setFrequency(frequency + (offset - residual) / sinceUpdate);
    } else if (state != State.NEVER_SET) {
      setFrequency(frequency + frequencyChange(offset, sinceUpdate));
    }
    enter(state == State.NEVER_SET ? State.FREQUENCY : State.SYNC, now, offset);
    adaptPoll(offset);
    startSlew(now);
    effects.add(new NtpEffect.Synchronized(systemPeer, errorBoundNanos(now, peer)));
  }

  private void onLargeOffset(double now, double offset, double sinceUpdate) {
    if (state == State.SYNC) {
      state = State.SPIKE;
      effects.add(new NtpEffect.SpikeDetected(nanos(offset)));
      return;
    }
    if (state == State.SPIKE && sinceUpdate < STEP_OUT_SECONDS) {
      return;
    }
    if (state == State.FREQUENCY) {
      if (sinceUpdate < STEP_OUT_SECONDS) {
        return;
      }
      stopSlew(now);
      setFrequency(frequency + (offset - residual) / sinceUpdate);
    }
    allowsAnyOffset = false;
    State next = state == State.NEVER_SET ? State.FREQUENCY : State.SYNC;
    clearSamples();
    enter(next, now, 0);
    effects.add(new NtpEffect.Slew(0, 1));
    effects.add(new NtpEffect.Step(nanos(offset)));
    effects.add(new NtpEffect.SetFrequency(ppb(frequency)));
    for (int server = 0; server < peers.size(); server++) {
      setTimer(now, server, BURST_SPACING_SECONDS);
    }
  }

  private void enter(State next, double now, double offset) {
    hasDriftFile |= next == State.SYNC;
    state = next;
    lastOffset = offset;
    residual = offset;
    clockEpoch = now;
  }

  /** The hybrid loop: frequency-locked above the Allan intercept, phase-locked below. */
  private double frequencyChange(double offset, double sinceUpdate) {
    double interval = 1L << poll;
    double locked = 0;
    if (poll >= ALLAN_EXPONENT) {
      locked = (offset - residual) / (Math.max(interval, sinceUpdate) / FLL);
    }
    double measured = Math.min(1L << ALLAN_EXPONENT, sinceUpdate);
    double constant = 4 * PLL * interval;
    return locked + offset * measured / (constant * constant);
  }

  private void adaptPoll(double offset) {
    if (Math.abs(offset) < POLL_GATE * jitter) {
      pollCounter += poll;
      if (pollCounter > POLL_LIMIT) {
        pollCounter = poll < settings.maxPoll() ? 0 : POLL_LIMIT;
        poll = Math.min(settings.maxPoll(), poll + 1);
      }
    } else {
      pollCounter -= poll << 1;
      if (pollCounter < -POLL_LIMIT) {
        pollCounter = poll > settings.minPoll() ? 0 : -POLL_LIMIT;
        poll = Math.max(settings.minPoll(), poll - 1);
      }
    }
  }

  /** Starts the slew of the phase-locked loop until the next poll, within 500 ppm in total. */
  private void startSlew(double now) {
    double interval = 1L << poll;
    double limit = MAX_FREQUENCY_PPB * 1e-9 - Math.abs(frequency);
    double wanted = residual * (1 - StrictMath.exp(-1 / PLL));
    slewing = Math.max(-limit * interval, Math.min(limit * interval, wanted));
    slewStart = now;
    slewLength = interval;
    residual -= slewing;
    effects.add(new NtpEffect.Slew(nanos(slewing), nanos(interval)));
  }

  /** Returns the unfinished part of the current slew to the residual. */
  private void stopSlew(double now) {
    double left = Math.max(0, slewStart + slewLength - now);
    residual += left == 0 ? 0 : slewing * Math.min(1, left / slewLength);
    slewing = 0;
  }

  private void setTimer(double now, int server, double seconds) {
    NtpPeer peer = peers.get(server);
    peer.timers++;
    peer.dueSeconds = now + 0.9 * seconds; // a rate change can make a timer fire early
    effects.add(new NtpEffect.SetTimer(server, nanos(seconds)));
  }

  private void setFrequency(double ratio) {
    double limit = MAX_FREQUENCY_PPB * 1e-9;
    frequency = Math.max(-limit, Math.min(limit, ratio));
    effects.add(new NtpEffect.SetFrequency(ppb(frequency)));
  }

  private long errorBoundNanos(double now, NtpPeer peer) {
    return nanos(Math.abs(peer.offset) + peer.rootDistance(now));
  }

  private List<NtpEffect> drainEffects() {
    List<NtpEffect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  private static double seconds(long nanos) {
    check(nanos >= 0, "monotonic reading of %d ns", nanos);
    return nanos / 1e9;
  }

  private static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }

  private static long ppb(double ratio) {
    return Math.round(ratio * 1e9);
  }
}
