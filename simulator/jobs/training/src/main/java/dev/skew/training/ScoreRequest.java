package dev.skew.training;

import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.runs.input.BadInputException;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Responder;
import java.util.List;
import java.util.Optional;

/**
 * A responder script, and the plays on which it is scored.
 *
 * @param name what the scoreboard calls the responder
 * @param script empty to play each drill with its own reference responder
 */
public record ScoreRequest(PlaySelection plays, String name, Optional<Responder> script) {

  public static final List<Long> DEFAULT_SEEDS = List.of(1L, 2L, 3L);

  public ScoreRequest {
    // The shell would refuse a longer script, which would then be scored as doing nothing.
    int length = script.map(each -> each.script().replace("\r\n", "\n").length()).orElse(0);
    if (length > Shell.MAX_SCRIPT) {
      throw new BadInputException(
          "%s: a script is limited to %d characters, got %d"
              .formatted(name, Shell.MAX_SCRIPT, length));
    }
    for (CourseDrill drill : plays.drills()) {
      if (script.isEmpty() && drill.responder().isEmpty()) {
        throw new BadInputException(
            drill.name() + " has no reference responder; add one, or select other drills");
      }
    }
  }

  public static ScoreRequest ofReference(PlaySelection plays) {
    return new ScoreRequest(plays, "reference", Optional.empty());
  }

  public static ScoreRequest ofNoResponse(PlaySelection plays) {
    return new ScoreRequest(plays, "no response", Optional.of(Responder.IDLE));
  }

  Responder responderOf(CourseDrill drill) {
    return script.or(() -> Responder.ifPresent(drill.responder())).orElseThrow();
  }
}
