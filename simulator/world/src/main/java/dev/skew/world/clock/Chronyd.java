package dev.skew.world.clock;

import dev.skew.world.clock.ChronySelection.Estimate;
import dev.skew.world.clock.ChronySelection.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * chronyd 4.3 as a client. It fits a line through the samples of each source, and corrects offset
 * and frequency at every update. It steps only as {@code makestep} allows and slews any other
 * offset, however large. It has no panic threshold, and exits only as {@code maxchange} demands.
 *
 * <p>Samples are relative to the corrected time, so a slew in progress does not show in them.
 */
public final class Chronyd implements TimeProgram {

  private static final long JUMP_THRESHOLD_NANOS = 10_000_000_000L;
  private static final double LOG_CHANGE_SECONDS = 1;

  /** {@code corrtimeratio}: a typical offset is slewed over this many update intervals. */
  private static final double CORRECTION_TIME_RATIO = 3;

  /** The first polls of the sources are this far apart, in seconds. */
  private static final double POLL_SEPARATION = 0.2;

  private final NtpSettings ntp;
  private final ChronySettings settings;
  private final List<NtpEffect> effects = new ArrayList<>();
  private final List<ChronySource> sources = new ArrayList<>();
  private final ChronyClock clock;

  /** Whether a jump ends the slew, and the selection has all of its rules. */
  private final boolean hasDetails;

  private ChronySelection selection;
  private boolean running;

  /** The error bound of the frequency. The drift file keeps it across restarts. */
  private double skew = 1;

  private long updates;
  private long ignoredChanges;
  private @Nullable NtpServer reference;
  private Update last = Update.NONE;

  /** The result of a clock update. Times are in seconds. */
  private record Update(
      double time,
      double interval,
      double offset,
      double meanSquareOffset,
      double residualFrequency,
      double rootDelay,
      double rootDispersion) {

    static final Update NONE = new Update(0, 0, 0, 0, 0, 1, 1);
  }

  public Chronyd(NodeClock clock, NtpSettings ntp, ChronySettings settings, boolean hasDetails) {
    this.hasDetails = hasDetails;
    this.selection = new ChronySelection(hasDetails);
    this.ntp = ntp;
    this.settings = settings;
    this.clock = new ChronyClock(clock, settings, effects);
    ntp.servers().forEach(server -> sources.add(new ChronySource(server, ntp)));
  }

  @Override
  public String name() {
    return "chronyd";
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int stratum() {
    return reference == null ? UNSYNCHRONIZED_STRATUM : reference.stratum() + 1;
  }

  @Override
  public List<NtpEffect> start(long nowNanos) {
    running = true;
    selection = new ChronySelection(hasDetails);
    updates = 0;
    ignoredChanges = 0;
    last = Update.NONE;
    loseReference();
    log(ChronyMessage.STARTING, "", 0);
    for (int index = 0; index < sources.size(); index++) {
      if (!sources.get(index).isRemoved) {
        sources.set(index, new ChronySource(sources.get(index).server, ntp));
        setTimer(index, POLL_SEPARATION * (index + 1));
      }
    }
    return drainEffects();
  }

  @Override
  public List<NtpEffect> stop(long nowNanos) {
    if (running) {
      exit();
    }
    return drainEffects();
  }

  @Override
  public List<NtpEffect> onTimer(long nowNanos, int index) {
    ChronySource source = sources.get(index);
    if (!running || source.isRemoved) {
      return List.of();
    }
    boolean isMissed = source.isAwaitingReply;
    if (isMissed) {
      source.onMissedReply();
    }
    source.isAwaitingReply = true;
    source.correctionAtPoll = clock.correction(nowNanos);
    effects.add(new NtpEffect.Poll(index));
    setTimer(index, source.secondsToNextPoll());
    if (isMissed && source.equals(selection.selected())) {
      select(nowNanos, null);
    }
    return drainEffects();
  }

  @Override
  public List<NtpEffect> onReply(long nowNanos, int index, NtpSample sample) {
    ChronySource source = sources.get(index);
    if (!running || source.isRemoved || !source.isAwaitingReply) {
      return List.of();
    }
    double planned = source.secondsToNextPoll();
    source.onReply(nowNanos / 1e9, sample);
    if (source.secondsToNextPoll() != planned) {
      setTimer(index, source.secondsToNextPoll());
    }
    select(nowNanos, source);
    return drainEffects();
  }

  /** A smaller step goes unnoticed, and shows up in the samples. */
  @Override
  public List<NtpEffect> onClockStepped(long nowNanos, long byNanos) {
    clock.markUnsynchronized();
    if (running && Math.abs(byNanos) > JUMP_THRESHOLD_NANOS) {
      log(ChronyMessage.JUMP_DETECTED, "", byNanos / 1e9);
      if (hasDetails) {
        clock.cancelSlew();
      }
      loseReference();
      for (int index = 0; index < sources.size(); index++) {
        ChronySource source = sources.get(index);
        boolean wasSlower = source.pollExponent() > ntp.minPoll();
        source.reset();
        if (wasSlower) {
          setTimer(index, source.secondsToNextPoll());
        }
      }
      select(nowNanos, null);
    }
    return drainEffects();
  }

  @Override
  public List<NtpEffect> addSource(long nowNanos, int index, NtpServer server) {
    if (index == sources.size()) {
      sources.add(new ChronySource(server, ntp));
    } else {
      sources.set(index, new ChronySource(server, ntp));
    }
    if (running) {
      setTimer(index, POLL_SEPARATION);
    }
    return drainEffects();
  }

  @Override
  public List<NtpEffect> removeSource(long nowNanos, int index) {
    sources.get(index).isRemoved = true;
    if (running && sources.get(index).equals(selection.selected())) {
      select(nowNanos, null);
    }
    return drainEffects();
  }

  /** Polls a source that has just been added as if it had no {@code iburst}. */
  public void skipBurst(int index) {
    sources.get(index).skipBurst();
  }

  /** The number of sources that are still in their initial burst. */
  public int burstingSources() {
    return (int) activeSources().stream().filter(ChronySource::isBursting).count();
  }

  /** {@code chronyc makestep}: steps by the remaining correction. It takes no new measurement. */
  public List<NtpEffect> makeStep(long nowNanos) {
    clock.step(clock.correction(nowNanos));
    return drainEffects();
  }

  @Override
  public Timex timex(long nowNanos) {
    return clock.timex(nowNanos);
  }

  @Override
  public List<NtpPeerStatus> peers(long nowNanos) {
    double correction = clock.correction(nowNanos);
    return sources(nowNanos).stream().map(each -> NtpPeerStatus.of(each, correction)).toList();
  }

  @Override
  public List<SourceStatus> sources(long nowNanos) {
    return activeSources().stream().map(source -> source.status(nowNanos / 1e9)).toList();
  }

  @Override
  public Tracking tracking(long nowNanos) {
    boolean isSynchronized = reference != null;
    double age = nowNanos / 1e9 - last.time();
    double growth = skew + Math.abs(last.residualFrequency()) + ChronySelection.MAX_CLOCK_ERROR;
    return new Tracking(
        reference,
        age,
        clock.correction(nowNanos),
        0 - last.offset(),
        StrictMath.sqrt(last.meanSquareOffset()),
        0 - clock.frequency() * 1e6,
        isSynchronized ? 0 - last.residualFrequency() * 1e6 : 0,
        isSynchronized ? skew * 1e6 : 0,
        isSynchronized ? last.rootDelay() : 1,
        isSynchronized ? last.rootDispersion() + age * growth : 1,
        last.interval());
  }

  @Override
  public long estimatedBytes() {
    return 400 + sources.stream().mapToLong(each -> 100 + each.history.estimatedBytes()).sum();
  }

  private List<ChronySource> activeSources() {
    return sources.stream().filter(source -> !source.isRemoved).toList();
  }

  /** Only a lost majority resets the reference; without sources, the last one stays in effect. */
  private void select(long nowNanos, @Nullable ChronySource updated) {
    ChronySource before = selection.selected();
    List<ChronySource> active = activeSources();
    Outcome outcome = selection.select(active, updated, nowNanos / 1e9);
    ChronySource selected = selection.selected();
    if (selected != null) {
      if (!selected.equals(before)) {
        log(ChronyMessage.SELECTED_SOURCE, selected.server.describe(), 0);
      }
      if (outcome == Outcome.UPDATE) {
        active.forEach(source -> source.hasNewSample = false);
        update(nowNanos, selected, ChronySelection.combine(active, selected, nowNanos / 1e9));
      }
    } else if (before != null && outcome == Outcome.NO_MAJORITY) {
      log(ChronyMessage.NO_MAJORITY, "", 0);
      loseReference();
    } else if (before != null && outcome == Outcome.NO_SELECTABLE_SOURCES) {
      // chronyd deselects a source before it deletes it.
      boolean isEmpty = active.isEmpty() && !hasDetails;
      log(isEmpty ? ChronyMessage.NO_SOURCES : ChronyMessage.NO_SELECTABLE_SOURCES, "", 0);
    }
  }

  private void update(long nowNanos, ChronySource source, Estimate estimate) {
    double now = nowNanos / 1e9;
    double offset = estimate.offset();
    if (!accepts(offset)) {
      return;
    }
    double frequencyChange = clock.adjustFrequency(weighFrequency(estimate));
    double meanSquare = updates == 0 ? offset * offset : last.meanSquareOffset();
    last =
        new Update(
            now,
            updates == 0 ? 0 : now - last.time(),
            offset,
            meanSquare + 0.1 * (offset * offset - meanSquare),
            estimate.frequency() - frequencyChange,
            source.history.rootDelay(),
            source.history.rootDispersion());
    reference = source.server;
    for (ChronySource each : sources) {
      each.history.correct(now, offset, frequencyChange);
      each.correctionAtPoll += offset;
    }
    if (Math.abs(offset) > LOG_CHANGE_SECONDS) {
      log(ChronyMessage.CLOCK_WRONG, "", offset);
    }
    double correction = clock.correction(nowNanos) + offset;
    if (mayStep(correction)) {
      clock.step(correction);
      correction = 0;
    } else {
      clock.slew(correction, CORRECTION_TIME_RATIO / 2 * estimate.offsetError() * last.interval());
    }
    updates++;
    double bound = last.rootDelay() / 2 + last.rootDispersion() + Math.abs(correction);
    clock.markSynchronized(nowNanos, Math.max(estimate.offsetError(), Math.abs(correction)), bound);
    effects.add(new NtpEffect.Synchronized(sources.indexOf(source), Math.round(bound * 1e9)));
  }

  private boolean mayStep(double correction) {
    ChronySettings.MakeStep rule = settings.makeStep();
    return (rule.limit() < 0 || updates < rule.limit())
        && Math.abs(correction) > rule.threshold().toNanos() / 1e9;
  }

  /** Applies {@code maxchange}. */
  private boolean accepts(double offset) {
    ChronySettings.MaxChange rule = settings.maxChange().orElse(null);
    if (rule == null
        || updates < rule.start()
        || Math.abs(offset) <= rule.offset().toNanos() / 1e9) {
      return true;
    }
    boolean isFatal = ignoredChanges++ == rule.ignore();
    ChronyMessage message = isFatal ? ChronyMessage.CHANGE_FATAL : ChronyMessage.CHANGE_IGNORED;
    effects.add(
        new NtpEffect.Logged(message, "", Math.round(offset * 1e9), rule.offset().toNanos()));
    if (isFatal) {
      exit();
    }
    return false;
  }

  /** Returns the part of an estimated frequency error to correct, and updates the skew. */
  private double weighFrequency(Estimate estimate) {
    if (estimate.skew() * 1e6 > settings.maxUpdateSkewPpm()) {
      return 0;
    }
    double variance = 3 * skew * skew;
    double gain = variance / (variance + estimate.skew() * estimate.skew());
    double disagreement = Math.abs(estimate.frequency()) * StrictMath.sqrt(gain * (1 - gain));
    skew += gain * (estimate.skew() - skew) + disagreement;
    return gain * estimate.frequency();
  }

  /** The frequency and the kernel status stay as they are; the slew ends. */
  private void exit() {
    running = false;
    reference = null;
    clock.cancelSlew();
    log(ChronyMessage.EXITING, "", 0);
  }

  private void loseReference() {
    reference = null;
    clock.markUnsynchronized();
  }

  private void setTimer(int index, double seconds) {
    effects.add(new NtpEffect.ReplaceTimer(index, Math.round(seconds * 1e9)));
  }

  private void log(ChronyMessage message, String source, double offset) {
    effects.add(new NtpEffect.Logged(message, source, Math.round(offset * 1e9), 0));
  }

  private List<NtpEffect> drainEffects() {
    List<NtpEffect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }
}
