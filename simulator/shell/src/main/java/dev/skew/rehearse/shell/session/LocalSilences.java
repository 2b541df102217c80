package dev.skew.rehearse.shell.session;

import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Alertmanager;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.monitoring.RunAlertmanager;
import dev.skew.rehearse.silence.RunSilence;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.rehearse.silence.Silences;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.RunDates;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.List;

/** Gives amtool the silences of a run that has no server. */
final class LocalSilences {

  private static final int MAX_SILENCES = 1_000;

  private final Run run;
  private final Monitoring monitoring;
  private final Routing routing;
  private final boolean areCommands;

  /** The silences of a frozen model, whose run has no commands for them. */
  private final Silences besideRun = new Silences();

  LocalSilences(Run run, Monitoring monitoring, Routing routing) {
    this.run = run;
    this.monitoring = monitoring;
    this.routing = routing;
    this.areCommands = ModelFeature.SILENCE_COMMANDS.isIn(monitoring.scenario().model());
  }

  Alertmanager alertmanager() {
    RunDates dates = new RunDates(monitoring.millisAt(0));
    return new RunAlertmanager(routing, list(), dates, run.nowNanos(), this::perform);
  }

  AlertHistory alerts(long atNanos) {
    return monitoring.alerts(
        routing, besideRun.forPager(monitoring.millisAt(0), entry -> true), atNanos);
  }

  private List<RunSilence> list() {
    return areCommands ? run.silences() : besideRun.list();
  }

  private Turn perform(SilenceAction action) {
    if (action instanceof SilenceAction.Add && list().size() >= MAX_SILENCES) {
      return RunAlertmanager.error("exceeded maximum number of silences: " + MAX_SILENCES);
    }
    if (!areCommands) {
      return Turn.print(besideRun.perform(action, "", run.nowNanos()));
    }
    return Acts.of(
        ChaosLine.chaos(action),
        outcome ->
            outcome.isDone() ? Turn.print(outcome.said()) : RunAlertmanager.error(outcome.said()));
  }
}
