package dev.skew.world.service;

import dev.skew.kernel.Horizon;
import dev.skew.kernel.SimTime;
import dev.skew.world.sampling.LoadGauge;
import java.util.LinkedHashMap;
import java.util.Map;

/** The work of an instance on its CPUs, from its start until its timer fires. */
final class CpuWork {

  /** The number of samples over which the load of each one is spread. */
  private static final int SMOOTHED_SAMPLES = 8;

  /** Work with more time left is sped up by a repair, even if nothing has delayed it. */
  private static final long LONGEST_REMAINDER_NANOS = SimTime.MINUTE;

  /** The work of some requests of one handler. It is compared by identity. */
  static final class Piece {
    private final String handler;
    private final long healthyNanos;
    private final int count;
    private final Runnable done;

    /**
     * @param healthyNanos the processing time of each request without any slowdown
     */
    Piece(String handler, long healthyNanos, int count, Runnable done) {
      this.handler = handler;
      this.healthyNanos = healthyNanos;
      this.count = count;
      this.done = done;
    }
  }

  /**
   * When a piece is going to end.
   *
   * @param slowdown the factor that {@code workNanos} includes
   * @param isDelayed whether it takes longer than its work, for lack of a healthy CPU
   * @param cpuEndNanos the end of its work, after which it only waits until {@code endNanos}
   */
  private record Plan(
      double slowdown,
      long workNanos,
      boolean isDelayed,
      long cpuEndNanos,
      long endNanos,
      ServiceTimer timer) {}

  private final ServiceContext context;
  private final LoadGauge load;

  /** The pieces that are slowed or delayed, oldest first. Others end too soon to matter. */
  private final Map<Piece, Plan> backlog = new LinkedHashMap<>();

  private double unreportedNanos;

  CpuWork(ServiceContext context) {
    this.context = context;
    this.load = context.sampling.gauge("the CPU of " + context.service().name());
  }

  /**
   * The factor by which faults and defects now multiply some work of a handler. The horizon limits
   * the factor instead of the product, so that a division restores the work after a repair.
   */
  double slowdownOf(String handler, long healthyNanos) {
    double factor = context.service().trouble().slowness() * context.defects().slowdown(handler);
    return Math.min(factor, (double) Horizon.NANOS / Math.max(1, healthyNanos));
  }

  private double slowdownOf(Piece piece) {
    return slowdownOf(piece.handler, piece.healthyNanos);
  }

  /**
   * Starts a piece.
   *
   * @param workNanos the CPU time of each request, including the current slowdown
   * @param waitNanos further time, in which it uses no CPU
   */
  void start(Piece piece, long workNanos, long waitNanos) {
    long nowNanos = context.nowNanos();
    reportLoad((double) workNanos * piece.count / context.cpu.cores());
    long elapsedNanos = context.cpu.elapsedNanos(nowNanos, workNanos, piece.count);
    double slowdown = slowdownOf(piece);
    boolean isDelayed = elapsedNanos > workNanos;
    if (slowdown <= 1 && !isDelayed) {
      context.after(elapsedNanos + waitNanos, piece.done);
      return;
    }
    ServiceTimer timer = context.after(elapsedNanos + waitNanos, () -> finish(piece));
    long cpuEndNanos = nowNanos + elapsedNanos;
    backlog.put(
        piece,
        new Plan(slowdown, workNanos, isDelayed, cpuEndNanos, cpuEndNanos + waitNanos, timer));
  }

  /**
   * All requests of a sample get the same work, so a single draw from the tail of its distribution
   * would look like an overload.
   */
  private void reportLoad(double busyNanos) {
    int samples = context.conditions().features().smoothsCpuLoad() ? SMOOTHED_SAMPLES : 1;
    unreportedNanos += busyNanos;
    double reportedNanos = unreportedNanos / samples;
    unreportedNanos -= reportedNanos;
    load.addWork(reportedNanos);
  }

  private void finish(Piece piece) {
    backlog.remove(piece);
    piece.done.run();
  }

  /**
   * Lets a backlog run at the new speed once a slowdown has ended. Otherwise, requests that arrived
   * before a repair could occupy the CPUs for many minutes after it.
   */
  void onConfigured() {
    boolean isFaster =
        backlog.entrySet().stream()
            .anyMatch(each -> slowdownOf(each.getKey()) < each.getValue().slowdown());
    if (isFaster
        && backlog.values().stream().anyMatch(this::holdsUpRecovery)
        && context.cpu.withdrawWork(context.nowNanos())) {
      Map<Piece, Plan> withdrawn = new LinkedHashMap<>(backlog);
      backlog.clear();
      withdrawn.forEach(this::resume);
    }
  }

  /**
   * Long work can occupy all CPUs without a delay: there may be no more workers than CPUs, and a
   * processor does not queue work that is longer than its schedule.
   */
  private boolean holdsUpRecovery(Plan plan) {
    return plan.isDelayed() || plan.cpuEndNanos() - context.nowNanos() > LONGEST_REMAINDER_NANOS;
  }

  private void resume(Piece piece, Plan plan) {
    plan.timer().cancel();
    long nowNanos = context.nowNanos();
    long workNanos = Math.round(plan.workNanos() * slowdownOf(piece) / plan.slowdown());
    long cpuEndNanos = Math.max(nowNanos, plan.cpuEndNanos());
    start(
        piece,
        Math.min(workNanos, cpuEndNanos - nowNanos),
        Math.max(0, plan.endNanos() - cpuEndNanos));
  }
}
