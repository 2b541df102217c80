package dev.skew.world.workload;

import dev.skew.kernel.Horizon;
import dev.skew.kernel.RandomSource;
import java.util.ArrayList;
import java.util.List;

/** Decides when a client starts its operations. */
final class LoadSchedule {

  /** Takes the place of a session number in the timer of a request outside the sample. */
  static final int OUTSIDE_SAMPLE = -1;

  /** The minimum duration of a local rejection; without it, a closed loop would stop the clock. */
  private static final long LOOPBACK_NANOS = 100_000;

  private final ClientSetup setup;
  private final ClientTimers timers;
  private final Session[] sessions;
  private final RandomSource arrivals;

  /** The sessions whose next operation has become due while the client is paused. */
  private final List<Integer> postponed = new ArrayList<>();

  private double loadFactor = 1;
  private boolean started;
  private boolean suspended;
  private boolean running;

  LoadSchedule(ClientSetup setup, ClientTimers timers, Session[] sessions) {
    this.setup = setup;
    this.timers = timers;
    this.sessions = sessions;
    this.arrivals = setup.seed().fork("arrivals", setup.id().name()).random();
    reportRate();
  }

  boolean isRunning() {
    return running;
  }

  /** Starts the load, unless it is suspended. */
  void start() {
    started = true;
    resume();
  }

  /** Stops starting operations; those in flight complete. */
  void stop() {
    started = false;
    halt();
  }

  /** Suspends or resumes the load, independently of start and stop. */
  void setSuspended(boolean on) {
    suspended = on;
    if (on) {
      halt();
    } else {
      resume();
    }
  }

  private void resume() {
    if (running || !started || suspended) {
      return;
    }
    running = true;
    if (setup.profile().arrival() instanceof Arrival.OpenLoop open) {
      scheduleFirstArrival(open);
    } else if (setup.profile().arrival() instanceof Arrival.ClosedLoop closed) {
      for (int i = 0; i < sessions.length; i++) {
        // Staggers the sessions, which would otherwise stay synchronized.
        double offset = arrivals.nextDouble() * Math.max(closed.paceNanos(), closed.thinkNanos());
        if (!sessions[i].busy) {
          long due = timers.nowNanos() + Horizon.truncate(offset / loadFactor);
          sessions[i].beginHandle = timers.beginAt(due, i);
        }
      }
    }
  }

  private void halt() {
    running = false;
    postponed.clear();
    for (Session session : sessions) {
      session.cancelBegin(timers);
    }
  }

  /** The next operation of a session is due, but the client is paused. */
  void postpone(int sessionNumber) {
    postponed.add(sessionNumber);
  }

  /** Removes and returns those sessions, unless a change of the load has canceled their turn. */
  List<Integer> takePostponed() {
    List<Integer> due = List.copyOf(postponed);
    postponed.clear();
    return due;
  }

  /** Multiplies the profile's rate; 1 restores it. */
  void scaleLoad(double factor) {
    loadFactor = factor;
    if (running && setup.profile().arrival() instanceof Arrival.OpenLoop open) {
      // A new draw can replace the cancelled one without a bias.
      sessions[0].cancelBegin(timers);
      postponed.clear();
      scheduleFirstArrival(open);
    }
  }

  /** Schedules what follows an operation of an open loop that has just begun. */
  void scheduleAfterBegin(Arrival.OpenLoop open) {
    boolean sendsAll = open.isSampled() && setup.sampling().isSuspended();
    // Among all requests, evenly spaced ones would meet less contention than the others.
    double intervals = open.isSampled() && !sendsAll ? 1 : arrivals.nextExponential();
    scheduleArrival(open, intervals);
    if (sendsAll) {
      scheduleRequestsOutsideSample(open, intervals);
    }
  }

  /** The other requests until the next one of the sample arrive as a Poisson process. */
  private void scheduleRequestsOutsideSample(Arrival.OpenLoop open, double untilIntervals) {
    long nowNanos = timers.nowNanos();
    double others = open.sample().weight() - 1;
    double intervals = arrivals.nextExponential() / others;
    while (intervals < untilIntervals) {
      timers.beginAt(nowNanos + open.nanosFor(intervals, loadFactor, nowNanos), OUTSIDE_SAMPLE);
      intervals += arrivals.nextExponential() / others;
    }
  }

  /** A restriction also holds while the load is stopped, because servers can still be busy then. */
  private void reportRate() {
    if (setup.profile().arrival() instanceof Arrival.OpenLoop open && open.isSampled()) {
      setup.sampling().restrict(setup.id(), !open.maySendAll(loadFactor, timers.nowNanos()));
    }
  }

  /** An evenly spaced sequence starts at a random phase, so that clients do not coincide. */
  private void scheduleFirstArrival(Arrival.OpenLoop open) {
    scheduleArrival(open, open.isSampled() ? arrivals.nextDouble() : arrivals.nextExponential());
  }

  /** Schedules the next operation after a multiple of the mean interval. */
  private void scheduleArrival(Arrival.OpenLoop open, double intervals) {
    reportRate();
    long nowNanos = timers.nowNanos();
    sessions[0].beginHandle =
        timers.beginAt(nowNanos + open.nanosFor(intervals, loadFactor, nowNanos), 0);
  }

  /** A session has completed its operation, so that a closed loop schedules the next one. */
  void onEnded(int sessionNumber) {
    sessions[sessionNumber].busy = false;
    if (running && setup.profile().arrival() instanceof Arrival.ClosedLoop closed) {
      scheduleNext(closed, sessionNumber);
    }
  }

  private void scheduleNext(Arrival.ClosedLoop closed, int sessionNumber) {
    double thinkNanos =
        closed.thinkNanos() == 0 ? 0 : arrivals.nextExponential() * closed.thinkNanos();
    Session session = sessions[sessionNumber];
    long paced = session.lastBeginNanos + Horizon.truncate(closed.paceNanos() / loadFactor);
    boolean tookNoTime = timers.nowNanos() == session.lastBeginNanos;
    long afterThinkTime =
        timers.nowNanos()
            + (tookNoTime ? LOOPBACK_NANOS : 0)
            + Horizon.truncate(thinkNanos / loadFactor);
    session.beginHandle = timers.beginAt(Math.max(paced, afterThinkTime), sessionNumber);
  }
}
