package dev.skew.rehearse.drill;

import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A completed drill.
 *
 * @param request includes all commands, so running it reproduces the drill
 * @param answers the shell output, in completion order
 */
public record PlayedDrill(
    RunRequest request,
    DrillMonitor monitor,
    DrillLog log,
    Report report,
    List<LineResult> answers) {

  /** A line that only posts an update must not keep the drill open, which would change its run. */
  private static final Pattern STATUS_UPDATE =
      Pattern.compile(Remark.COMMAND + " (?:'[^']*+'|\"[^\"]*+\"|[^;&|'\"]++)*+");

  /** A line of the script with its output. */
  public record LineResult(DrillScript.ShellLine typed, ShellAnswer answer) {}

  public PlayedDrill {
    answers = List.copyOf(answers);
  }

  /** The responders' shell lines, with claims and hints, in time order. */
  public List<DrillScript.ShellLine> path() {
    return log.typed();
  }

  public Score score() {
    return scoreOf(log);
  }

  /** The score that the same run earns with another log. */
  Score scoreOf(DrillLog otherLog) {
    return Score.of(monitor, report, otherLog);
  }

  /**
   * Runs a drill in which the responders follow a script.
   *
   * @param base its commands, if any, run before script lines with the same time
   * @param listener receives the run's progress
   */
  public static PlayedDrill of(
      RunRequest base, DrillScript script, AlertingConfig alerting, RunListener listener) {
    return of(base, script, alerting, RunbookPack.standard(), listener);
  }

  /** Runs a scripted drill with the given runbooks. */
  public static PlayedDrill of(
      RunRequest base,
      DrillScript script,
      AlertingConfig alerting,
      List<Runbook> runbooks,
      RunListener listener) {
    try (DrillSession session = new DrillSession(base, alerting, runbooks, listener)) {
      session.preload(script.log());
      for (DrillScript.ShellLine each : script.typed()) {
        if (STATUS_UPDATE.matcher(each.line()).matches()) {
          session.start(each, answer -> {});
        } else {
          session.type(each.who(), each.atNanos(), each.line(), answer -> {});
        }
      }
      return session.finish();
    }
  }
}
