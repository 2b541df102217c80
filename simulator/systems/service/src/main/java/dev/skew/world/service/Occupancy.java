package dev.skew.world.service;

import static dev.skew.kernel.Checks.check;

import java.util.function.IntSupplier;

/**
 * The use of a limited resource, such as workers or connections. The limit is an argument, because
 * settings and leaks change it.
 */
interface Occupancy {

  /**
   * The occupancy that suits the traffic of a run.
   *
   * @param resource its name in a warning
   */
  static Occupancy of(ServiceContext context, String resource, IntSupplier limit) {
    return context.conditions().sampled()
        ? new SwitchingOccupancy(context, context.sampling.gauge(resource), limit)
        : new Exact();
  }

  /**
   * Notes that requests have arrived.
   *
   * @return how long they wait for requests that the simulation does not contain
   */
  long onArrival(int count, int limit);

  /** How many requests can start now. */
  int available(int limit);

  /** How many of the requests that have just arrived are turned away if none may wait. */
  int lost(int count, int limit);

  void occupy(int count);

  void release(int count, long heldNanos);

  /** The units in use, as the process would report them. */
  int inUse(int limit);

  /** The waiting requests that the simulation does not contain. */
  int unseenWaiting();

  /** How often to check for room while requests wait; 0 if only a release makes room. */
  long pollNanos();

  /** Counts each request, for fully simulated traffic. */
  final class Exact implements Occupancy {
    private int held;

    int held() {
      return held;
    }

    @Override
    public long onArrival(int count, int limit) {
      return 0;
    }

    @Override
    public int available(int limit) {
      return Math.max(0, limit - held);
    }

    @Override
    public int lost(int count, int limit) {
      return Math.max(0, count - available(limit));
    }

    @Override
    public void occupy(int count) {
      held += count;
    }

    @Override
    public void release(int count, long heldNanos) {
      check(count <= held, "%d units were released while %d were held", count, held);
      held -= count;
    }

    @Override
    public int inUse(int limit) {
      return held;
    }

    @Override
    public int unseenWaiting() {
      return 0;
    }

    @Override
    public long pollNanos() {
      return 0;
    }
  }
}
