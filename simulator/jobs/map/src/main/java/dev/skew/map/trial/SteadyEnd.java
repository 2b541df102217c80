package dev.skew.map.trial;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.monitor.RunTelemetry;
import dev.skew.rehearse.monitor.SteadyTelemetry;
import dev.skew.rehearse.monitor.SteadyTelemetry.Tail;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Ends a run once its requests, backlogs and series are steady, and computes the rest of it. */
final class SteadyEnd implements RunListener {

  private static final long CHECK_MILLIS = 30_000;

  private final Shortcut.EarlyEnd terms;
  private final SteadyRequests requests;
  private final LongPredicate awaitsJob;
  private final Supplier<SteadyTelemetry> newTelemetry;
  private final boolean faultRepeats;

  // Times of the simulation, which starts later than the trial.
  private final long eventMillis;
  private final long fromMillis;
  private final long latestMillis;

  // Null until the run has begun.
  private @Nullable SteadyTelemetry telemetry;
  private @Nullable Backlogs backlogs;

  private Optional<Tail> steady = Optional.empty();

  /**
   * @param part the simulated part of the trial
   * @param shortcut the shortcut, with an early end
   * @param awaitsJob whether a job has yet to show if it succeeds after a given time
   */
  SteadyEnd(
      TuningTrial part,
      Shortcut shortcut,
      SteadyRequests requests,
      LongPredicate awaitsJob,
      Supplier<SteadyTelemetry> newTelemetry) {
    this.terms = shortcut.end().orElseThrow();
    this.requests = requests;
    this.awaitsJob = awaitsJob;
    this.newTelemetry = newTelemetry;
    this.fromMillis = terms.fromMillis() - shortcut.skippedMillis();

    boolean hasFault = part.fault().isPresent();
    this.faultRepeats = hasFault && part.scenario().timeline().get(0).repeat() != null;
    this.eventMillis =
        hasFault
            ? part.scenario().timeline().get(0).window().from().toMillis()
            : fromMillis - CHECK_MILLIS;
    this.latestMillis = part.scenario().duration().toMillis() - part.recoveryMillis();
  }

  /** The end of the fault, or else of the run. A run that gets this far is simulated to its end. */
  long latestMillis() {
    return latestMillis;
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    HistoryObserver counter =
        new HistoryObserver() {
          @Override
          public void onInvoked(Invocation invocation) {
            if (cluster.isFromWorkload(invocation)) {
              requests.onSent(invocation.invokedNanos() / SimTime.MILLISECOND);
            }
          }
        };
    WorkloadTarget.all().forEach(each -> cluster.history(each.name()).observe(counter));
    telemetry = newTelemetry.get();
    backlogs = new Backlogs(cluster);
    return List.of(backlogs);
  }

  @Override
  public boolean endsRun(long atNanos) {
    long nowMillis = atNanos / SimTime.MILLISECOND;
    boolean isDue =
        nowMillis % CHECK_MILLIS == 0
            && nowMillis >= fromMillis + terms.minMillis()
            && nowMillis < latestMillis;
    if (isDue && Objects.requireNonNull(telemetry).haveJobsRun(fromMillis, nowMillis)) {
      steady = tails(nowMillis).stream().filter(this::isSteady).findFirst();
    }
    return steady.isPresent();
  }

  /** The longest tail has the least noise, but may still hold the start of the fault. */
  private List<Tail> tails(long nowMillis) {
    long unitMillis = 2 * terms.periodMillis();
    long fewest = (terms.minMillis() + unitMillis - 1) / unitMillis;
    long most = (nowMillis - fromMillis) / unitMillis;
    return LongStream.of(most, Math.max(fewest, most * 2 / 3), fewest)
        .distinct()
        .filter(units -> fewest <= units && units <= most)
        .mapToObj(units -> new Tail(nowMillis, units * unitMillis))
        .toList();
  }

  private boolean isSteady(Tail tail) {
    long finalUntil = requests.finalUntil(tail.endMillis());
    long finalFrom = finalUntil - tail.lengthMillis();
    return finalFrom >= eventMillis
        && requests.isSteady(finalFrom, finalUntil)
        && (requests.showHarm(finalFrom, finalUntil) || !awaitsJob.test(fromMillis))
        && !restartsAtOwnPace(tail)
        && !Objects.requireNonNull(backlogs).anyGrows(tail.endMillis() - tail.lengthMillis())
        && Objects.requireNonNull(telemetry).isSteady(tail);
  }

  /**
   * A loop that no command paces drifts against the scrapes. It can look like a lasting outage, or
   * like health, for several minutes.
   */
  private boolean restartsAtOwnPace(Tail tail) {
    long sinceNanos = (tail.endMillis() - tail.lengthMillis()) * SimTime.MILLISECOND;
    return !faultRepeats
        && Objects.requireNonNull(backlogs).servers().stream()
            .anyMatch(server -> server.startedNanos() > sinceNanos);
  }

  boolean hasEndedRun() {
    return steady.isPresent();
  }

  RunTelemetry.Continuation seriesUntil(long millis) {
    return Objects.requireNonNull(telemetry).continuation(steady.orElseThrow(), millis);
  }

  RequestCounts requestsUntil(long millis) {
    Tail tail = steady.orElseThrow();
    return requests.continued(tail.endMillis(), tail.lengthMillis(), millis);
  }
}
