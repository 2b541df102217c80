package dev.skew.serve.cli.input;

import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.RunProgress;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.console.Until;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select a run and the virtual time up to which it is simulated. */
public final class RunSelection extends RunSource {

  @Option(
      names = "--at",
      paramLabel = "T",
      description = "Virtual time to inspect, such as 90s or 5m (default: the end of the run).")
  private @Nullable Until at;

  public boolean hasTime() {
    return at != null;
  }

  @Override
  public InputRun open(Services services, Console console) {
    return untilSelectedTime(super.open(services, console));
  }

  /** Limits a run to the time given by {@code --at}. */
  public InputRun untilSelectedTime(InputRun fullRun) {
    if (at == null) {
      return fullRun;
    }
    at.requireWithin(fullRun.request().scenario().duration(), "--at");
    return fullRun.until(OptionalLong.of(at.nanos()));
  }

  /**
   * Like {@link #simulate}, for commands that need only telemetry. Returns the end time of the run.
   */
  public static long observe(
      InputRun input, RunListener listener, Services services, Console console) {
    RunRequest request = input.request();
    RunRequest unmeasured =
        new RunRequest(
            request.scenario().withoutMeasuredExpectations(),
            request.seed(),
            request.commands(),
            request.untilNanos());
    return simulate(unmeasured, input.withComparison(request, listener), services, console)
        .virtualNanos();
  }

  /** Simulates a run with a listener and displays progress. */
  public static Report simulate(
      RunRequest request, RunListener listener, Services services, Console console) {
    long endNanos = request.endNanos();
    RunProgress progress = new RunProgress(console, endNanos, services.wallNanos());
    Report report = services.runner().run(request, new Listeners(List.of(listener, progress)));
    console.clearLive();
    if (report.virtualNanos() < endNanos) {
      String when = DisplayText.clock(report.virtualNanos());
      console.err().println("the run stopped at " + when + " because an invariant was violated");
    }
    return report;
  }
}
