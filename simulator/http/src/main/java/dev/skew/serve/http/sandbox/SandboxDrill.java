package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillLog.HintRequest;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.StoredCommand;
import dev.skew.training.DrillRequest;
import dev.skew.training.course.Responder;
import dev.skew.training.review.Team;
import dev.skew.training.room.PersonNames;
import dev.skew.training.room.Room;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The drill of a sandbox so far, as the training job takes it. It reveals the faults.
 *
 * @param request reproduces the run, with the actions of the responders
 */
record SandboxDrill(DrillRequest request, DrillLog log) {

  static SandboxDrill of(SandboxRun run, Description sandbox) {
    DrillLog log = logOf(run, sandbox.plan(), sandbox.activity());
    Optional<Responder> reference =
        Optional.ofNullable(sandbox.plan().training())
            .flatMap(settings -> Responder.ifPresent(settings.responder()));
    return new SandboxDrill(
        new DrillRequest(
            run.request(), run.setup().alerting(), run.checklists().runbooks(), reference),
        wasHelped(sandbox) ? log.withHelper() : log);
  }

  /** Whether anyone but the trainee has acted or written in a solo attempt that is recorded. */
  private static boolean wasHelped(Description sandbox) {
    AttemptSettings training = sandbox.plan().training();
    if (training == null || training.trainee().isEmpty()) {
      return false;
    }
    return sandbox.commands().stream().anyMatch(StoredCommand::byTrainer)
        || Stream.concat(
                sandbox.commands().stream().map(StoredCommand::by),
                sandbox.activity().authors().stream())
            .filter(who -> !who.isEmpty() && !who.equals(Room.ON_CALL))
            .anyMatch(who -> !PersonNames.same(who, training.trainee()));
  }

  static Team teamOf(ResponderActivity activity, List<StoredCommand> commands) {
    Map<Integer, String> authors = new TreeMap<>();
    for (int i = 0; i < commands.size(); i++) {
      authors.put(i, commands.get(i).by());
    }
    return new Team(activity.room(), authors);
  }

  static DrillLog logOf(SandboxRun run, SandboxDefinition plan, ResponderActivity activity) {
    List<HintRequest> hints =
        activity.sayings().stream()
            .filter(each -> each.claim().isEmpty())
            .map(each -> new HintRequest(each.who(), each.atNanos()))
            .toList();
    List<DrillScript.ShellLine> typed =
        activity.lines().stream()
            .map(each -> new DrillScript.ShellLine(each.atNanos(), each.who(), each.text()))
            .sorted(Comparator.comparingLong(DrillScript.ShellLine::atNanos))
            .toList();
    return new DrillLog(
        activity.claims(run.request().scenario()),
        hints,
        run.injections(),
        plan.hintLevels(),
        typed,
        activity.remarks(),
        activity.room().finishedNanos());
  }
}
