package dev.skew.system.postgres.engine;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Weight;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished samples of a frontend. A sample is one simulated request that stands for several
 * real ones.
 *
 * <p>The server executes only the <em>first</em> request of a sample. While that lasts, the
 * <em>others</em> arrive one by one and take connections of the same client, and all end together.
 * A sample of ten that waits for a lock therefore comes to hold up to ten connections, as the real
 * requests would.
 *
 * @param <C> the connections of a client
 */
public final class Samples<C> {

  /** During a statement that is shorter than this, no other request of its sample arrives. */
  private static final long BRIEF_NANOS = 10 * SimTime.MILLISECOND;

  /**
   * The others end with the first, so a sample shows too few busy sessions. For statements that are
   * longer than this, monitoring would notice.
   */
  static final long LONG_NANOS = 50 * SimTime.MILLISECOND;

  /** A simulated request. */
  public static final class Sample<C> {
    public final C client;
    public final Weight weight;
    public final long sinceNanos;

    /** How many other requests have a connection; always less than the weight. */
    public int others;

    /** The session of the first request; null while it waits for one. */
    public @Nullable Backend first;

    private boolean isOver;

    private Sample(C client, Weight weight, long sinceNanos) {
      this.client = client;
      this.weight = weight;
      this.sinceNanos = sinceNanos;
    }

    /** The requests that have a connection, including the first. */
    public int connected() {
      return 1 + others;
    }
  }

  private final Program program;
  private final Predicate<Sample<C>> connect;
  private final List<Sample<C>> open = new ArrayList<>();

  /** Whether the last sample that ended was more than brief. */
  private boolean wasSlow;

  /**
   * @param connect takes a connection for one more request of a sample; false if there is none
   */
  public Samples(Program program, Predicate<Sample<C>> connect) {
    this.program = program;
    this.connect = connect;
  }

  public Sample<C> begin(C client, Weight weight) {
    Sample<C> sample = new Sample<>(client, weight, program.nowNanos());
    if (weight.count() > 1) {
      open.add(sample);
    }
    return sample;
  }

  /**
   * Follows the arrivals of a sample that has been submitted. A commit is expected to be brief if
   * the last statement was; otherwise {@link #catchUp} finds it.
   */
  public void watch(Sample<C> sample) {
    Backend first = sample.first;
    boolean isExpectedToBeBrief = first != null && first.isCommitting() && !wasSlow;
    if (!sample.isOver && sample.weight.count() > 1 && !isExpectedToBeBrief) {
      program.after(Math.max(BRIEF_NANOS, sample.weight.spacingNanos()), () -> follow(sample));
    }
  }

  /**
   * Admits arrivals in steps of half the age of the sample, so that a long wait needs few timers.
   * Each step admits the arrivals up to its middle, which makes them neither early nor late on
   * average.
   */
  private void follow(Sample<C> sample) {
    long stepNanos = Math.max(BRIEF_NANOS, ageOf(sample) / 2);
    if (admit(sample, ageOf(sample) + stepNanos / 2)
        && sample.connected() < sample.weight.count()) {
      program.after(stepNanos, () -> follow(sample));
    }
  }

  /** Ends a sample. Its connections are the caller's to release. */
  public void end(Sample<C> sample) {
    sample.isOver = true;
    wasSlow = ageOf(sample) > BRIEF_NANOS;
    open.remove(sample);
    if (ageOf(sample) > LONG_NANOS) {
      program.sampling().suspendIfAllowed();
    }
  }

  /** Gives free connections to the requests that have arrived and lack one. */
  public void catchUp() {
    for (Sample<C> each : open()) {
      if (ageOf(each) > BRIEF_NANOS) {
        admit(each, ageOf(each));
      }
    }
  }

  /** Takes a connection from one of a client's other requests, and returns its sample, if any. */
  public @Nullable Sample<C> displace(C client) {
    for (int i = open.size() - 1; i >= 0; i--) {
      Sample<C> each = open.get(i);
      if (each.client.equals(client) && each.others > 0) {
        each.others--;
        return each;
      }
    }
    return null;
  }

  /** The connections that the other requests of all samples have. */
  public int others() {
    int others = 0;
    for (Sample<C> each : open) {
      others += each.others;
    }
    return others;
  }

  /** Oldest first. */
  public List<Sample<C>> open() {
    return open.isEmpty() ? List.of() : List.copyOf(open);
  }

  public long ageOf(Sample<C> sample) {
    return program.nowNanos() - sample.sinceNanos;
  }

  /** Returns whether the sample continues and all of its arrivals have a connection. */
  private boolean admit(Sample<C> sample, long ageNanos) {
    while (!sample.isOver && sample.connected() < sample.weight.arrivedAfter(ageNanos)) {
      if (!connect.test(sample)) {
        return false;
      }
      sample.others++;
    }
    return !sample.isOver;
  }
}
