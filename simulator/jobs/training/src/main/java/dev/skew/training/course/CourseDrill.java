package dev.skew.training.course;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.runbook.TeamRunbooks;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import java.util.Optional;

/**
 * A drill of a course. Its name, level, title, briefing and runbook do not reveal the cause.
 * Everything else does, and is for the trainer or the debrief.
 *
 * @param scenario has a {@code drill.level}, and the profile of the files
 * @param text the scenario file
 * @param alerting the parsed rules and routing of the files
 * @param runbooks the runbooks of the files, followed by the built-in ones
 * @param responder the reference responder, a script for the on-call shell; empty if there is none
 */
public record CourseDrill(
    Scenario scenario,
    String text,
    DrillFiles files,
    AlertingConfig alerting,
    List<Runbook> runbooks,
    String responder) {

  /**
   * Parses the files of a drill.
   *
   * @param scenario the result of reading the text
   */
  public static CourseDrill of(Scenario scenario, String text, DrillFiles files, String responder)
      throws BadFileException {
    if (scenario.drill().flatMap(DrillPart::level).isEmpty()) {
      throw new IllegalArgumentException(scenario.name() + " has no drill.level");
    }
    Scenario monitored = files.applyTo(scenario);
    AlertingConfig alerting = files.alerting(monitored);
    List<Runbook> own = TeamRunbooks.read(files.runbooks(), alerting.alerts());
    return new CourseDrill(
        monitored, text, files, alerting, RunbookPack.standardWith(own), responder);
  }

  public String name() {
    return scenario.name();
  }

  public Level level() {
    return Level.of(part().level().orElseThrow());
  }

  public String title() {
    return part().title().isEmpty() ? name() : part().title();
  }

  /** Plain text with one paragraph on each line. */
  public String briefing() {
    return part().briefing().strip();
  }

  /** The runbook for the page; empty if the drill names none. */
  public Optional<Runbook> runbook() {
    return TeamRunbooks.find(runbooks, part().runbook());
  }

  /** The paragraphs of the debrief for the cause that a seed selects. */
  public List<String> debrief(long seed) {
    return scenario.debrief(seed);
  }

  /** Plays the incident that a seed selects, with the drill's rules, routing and runbooks. */
  public Responder.Response play(Responder player, long seed) {
    return player.play(RunRequest.of(scenario, seed), alerting, runbooks, RunListener.NONE);
  }

  /** The commands of the reference responder; empty if there is none. */
  public List<ShellLine> reference(long seed) {
    return responder.isEmpty()
        ? List.of()
        : play(new Responder(responder, Responder.HUMAN_PACE), seed).drill().path();
  }

  private DrillPart part() {
    return scenario.drill().orElseThrow();
  }
}
