package dev.skew.runs;

import dev.skew.kernel.SimTime;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RuleErrors;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.SeedRequest.Detail;
import dev.skew.runs.report.AlertWarnings;
import dev.skew.runs.report.RunOverview;
import dev.skew.runs.report.UserImpact;
import dev.skew.runs.result.FinishedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Runs one seed of a scenario, for {@code skew run} and for the sweeps of a server. The caller
 * decides which seeds run where, and can add an observer, such as a progress line or a recording.
 */
public final class SeedJob {

  private final SeedRequest request;
  private final Optional<Monitoring> monitoring;
  private final Optional<AlertWarnings> warnings;
  private final Optional<RunOverview> overview;
  private final List<String> historyWarnings;
  private final LongSupplier wallNanos;
  private final long startNanos;

  private SeedJob(SeedRequest request, LongSupplier wallNanos) {
    this.request = request;
    this.historyWarnings =
        request.wants(Detail.HISTORY_WARNINGS) ? Calibration.warningsOf(request.run()) : List.of();
    this.monitoring = monitoringFor(request);
    this.warnings = monitoring.flatMap(each -> warningsFor(request, each));
    this.overview =
        request.wants(Detail.OVERVIEW)
            ? Optional.of(overviewFor(request, monitoring))
            : Optional.empty();
    this.wallNanos = wallNanos;
    this.startNanos = wallNanos.getAsLong();
  }

  /**
   * Runs a seed to its end, on the calling thread.
   *
   * @param wallNanos the clock that measures how long it takes
   */
  public static SeedReport run(
      SeedRequest request, RunListener observer, SimulationRunner runner, LongSupplier wallNanos) {
    SeedJob job = new SeedJob(request, wallNanos);
    return job.report(runner.run(request.run(), job.listenersWith(observer)));
  }

  /** Starts the same run for a caller that shares its thread, and so advances it in slices. */
  public static Sliced start(SeedRequest request, RunListener observer, LongSupplier wallNanos) {
    SeedJob job = new SeedJob(request, wallNanos);
    return new Sliced(job, Run.begin(request.run(), job.listenersWith(observer)));
  }

  /** A run in progress. Its result does not depend on how it is sliced. */
  public static final class Sliced implements AutoCloseable {

    /** The virtual time between two looks at the wall clock. */
    private static final long STEP_NANOS = 100 * SimTime.MILLISECOND;

    private final SeedJob job;
    private final Run run;

    private Sliced(SeedJob job, Run run) {
      this.job = job;
      this.run = run;
    }

    /**
     * Runs for about this wall time, and at least one step. Returns the report if the run has
     * ended.
     */
    public Optional<SeedReport> advanceFor(Duration slice) {
      long startNanos = job.wallNanos.getAsLong();
      do {
        run.advanceTo(run.nowNanos() + STEP_NANOS);
      } while (!run.isFinished() && job.wallNanos.getAsLong() - startNanos < slice.toNanos());
      return run.isFinished() ? Optional.of(job.report(run.report())) : Optional.empty();
    }

    @Override
    public void close() {
      run.close();
    }
  }

  private static Optional<Monitoring> monitoringFor(SeedRequest request) {
    if (request.wants(Detail.ALERTS)) {
      return Optional.of(new Monitoring(request.run(), request.alerting().rules()));
    }
    return request.wants(Detail.TELEMETRY)
        ? Optional.of(new Monitoring(request.run(), List.of()))
        : Optional.empty();
  }

  private static Optional<AlertWarnings> warningsFor(SeedRequest request, Monitoring monitoring) {
    boolean hasOwnFiles = request.hasOwnRules() || request.alerting().routing().isPresent();
    if (!request.wants(Detail.ALERTS) || !hasOwnFiles) {
      return Optional.empty();
    }
    return Optional.of(
        new AlertWarnings(
            monitoring, request.alerting(), new RuleErrors(monitoring), request.hasOwnRules()));
  }

  /** An overview shows the alerts of the rules by which the run is judged. */
  private static RunOverview overviewFor(SeedRequest request, Optional<Monitoring> monitoring) {
    RunRequest run = request.run();
    if (request.wants(Detail.ALERTS)) {
      return RunOverview.reading(run, monitoring.orElseThrow());
    }
    if (request.hasOwnRules()) {
      return RunOverview.evaluating(run, request.alerting().rules());
    }
    Scenario scenario = run.scenario();
    return RunOverview.evaluating(
        run,
        UserImpact.isApplication(scenario) ? scenario.builtInRules() : scenario.model().rules());
  }

  private RunListener listenersWith(RunListener observer) {
    List<RunListener> all = new ArrayList<>(List.of(observer));
    monitoring.ifPresent(all::add);
    warnings.ifPresent(all::add);
    overview.ifPresent(all::add);
    all.add(request.alerting());
    return new Listeners(all);
  }

  private SeedReport report(Report result) {
    long elapsedNanos = wallNanos.getAsLong() - startNanos;
    long endNanos = result.virtualNanos();
    Routing routing = request.alerting().routingOutsideDrill(request.run().scenario());
    AlertHistory alerts =
        monitoring.map(each -> each.alerts(routing, endNanos)).orElse(AlertHistory.NONE);
    List<AlertDelivery> undelivered =
        monitoring
            .map(each -> AlertDelivery.undeliveredIn(each, routing, endNanos))
            .orElse(List.of());
    return new SeedReport(
        new FinishedRun(result, elapsedNanos, alerts, undelivered),
        endNanos >= request.run().endNanos(),
        monitoring,
        overview,
        warnings.map(each -> each.messages(endNanos)).orElse(List.of()),
        historyWarnings);
  }
}
