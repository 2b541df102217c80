package dev.skew.training;

import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.training.course.Responder;
import java.util.List;

/** A response to a drill that is known in advance. For any other, see {@link DrillJob#open}. */
public sealed interface Player {

  /** Plays a drill to its end. */
  PlayedDrill play(DrillRequest request, RunListener listener);

  /** Claims, hint requests and commands at fixed times. */
  record Timed(DrillScript script) implements Player {
    @Override
    public PlayedDrill play(DrillRequest request, RunListener listener) {
      return PlayedDrill.of(
          request.run(), script, request.alerting(), request.runbooks(), listener);
    }
  }

  /** A shell script that starts at the first page, or when support calls. */
  record OnCall(Responder responder) implements Player {
    @Override
    public PlayedDrill play(DrillRequest request, RunListener listener) {
      return responder
          .play(request.run(), request.alerting(), request.runbooks(), listener)
          .drill();
    }
  }

  /**
   * Repeats what responders have done in a sandbox. The run of the request has their actions, and
   * the time that they have reached.
   *
   * @param log their claims and hint requests
   */
  record Replay(DrillLog log, SimulationRunner runner) implements Player {
    @Override
    public PlayedDrill play(DrillRequest request, RunListener listener) {
      DrillMonitor monitor = new DrillMonitor(request.run(), log);
      Monitoring monitoring = new Monitoring(request.run(), request.alerting().rules());
      monitoring.restrictTo(List.of()); // a score needs only the series that the rules read
      monitor.follow(monitoring, request.alerting());
      Report report =
          runner.run(request.run(), new Listeners(List.of(monitor, monitoring, listener)));
      return new PlayedDrill(request.run(), monitor, log, report, List.of());
    }
  }
}
