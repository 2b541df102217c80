package dev.skew.rehearse.course;

import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import java.util.List;

/**
 * A drill of the course. Its name, level, title, briefing and runbook do not reveal the cause.
 * Everything else does, and is for the trainer or the debrief.
 *
 * @param text the scenario file
 * @param responder the reference responder, a script for the on-call shell
 */
public record CourseDrill(Scenario scenario, String text, Runbook runbook, String responder) {

  public String name() {
    return scenario.name();
  }

  public Level level() {
    return Level.of(part().level().orElseThrow());
  }

  public String title() {
    return part().title();
  }

  /** Plain text with one paragraph on each line. */
  public String briefing() {
    return part().briefing().strip();
  }

  /** The paragraphs of the debrief for the cause that a seed selects. */
  public List<String> debrief(long seed) {
    return scenario.debrief(seed);
  }

  private DrillPart part() {
    return scenario.drill().orElseThrow();
  }
}
