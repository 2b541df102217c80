package dev.skew.serve.sandbox;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Outcome;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.silence.RunSilence;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.sandbox.ResponderActivity.StoredSilence;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads and changes the silences of a sandbox, for all routes. A change is a command of the run.
 * Only a frozen model stores it beside the run, in its {@link ResponderActivity}.
 */
public record SandboxSilences(Sandboxes sandboxes, String sandbox, Description description) {

  private static final String TOOL = "amtool";

  /** Hands a change from the shell to the server, which has to journal it. */
  static Turn request(SilenceAction action) {
    List<String> line = List.of(ChaosLine.chaos(action).toString());
    return new Turn.Request(new Call(TOOL, line, "", null, 0), Turn::done);
  }

  /** Whether a request of the shell changes a silence. */
  public static boolean isChange(Turn.Request request) {
    return request.call().tool().equals(TOOL);
  }

  /** The change in such a request. */
  public static SilenceAction changeIn(Turn.Request request) {
    TimedCommand command = new TimedCommand(0, request.call().words().get(0));
    return (SilenceAction) command.script().steps().get(0).command().fault();
  }

  private boolean areCommands() {
    return ModelFeature.SILENCE_COMMANDS.isIn(Model.of(description.plan().model()));
  }

  /** The current silences, in the order of their creation. */
  public CompletionStage<List<RunSilence>> list() {
    return areCommands()
        ? sandboxes.query(sandbox, run -> run.silences(description.activity()))
        : sandboxes
            .ask(sandbox, SandboxProtocol.Describe::new)
            .thenApply(current -> current.activity().runSilences());
  }

  public CompletionStage<Optional<RunSilence>> find(String id) {
    return list().thenApply(all -> all.stream().filter(each -> each.id().equals(id)).findFirst());
  }

  /** Makes a change now. For a silence that it adds, it completes with the ID. */
  public CompletionStage<String> perform(SilenceAction action) {
    return areCommands()
        ? execute(action)
        : sandboxes.query(sandbox, SandboxRun::nowNanos).thenCompose(now -> store(action, now));
  }

  /**
   * The command has no person and counts as that of on-call, whoever sends it. The line names the
   * author, and a trainer's silence is neither a fault nor help for the trainee.
   */
  private CompletionStage<String> execute(SilenceAction action) {
    String line = ChaosLine.chaos(action).toString();
    try {
      FaultGrammar.parse(line);
    } catch (FaultSyntaxException e) {
      return CompletableFuture.failedStage(
          new SandboxException(
              SandboxException.Kind.MALFORMED, "the silence is invalid: " + e.getMessage()));
    }
    String id = UUID.randomUUID().toString();
    CompletionStage<CommandResult> executed =
        sandboxes.ask(
            sandbox,
            replyTo ->
                new SandboxProtocol.Execute(
                    id, line, /* byTrainer= */ false, /* isOnCall= */ true, "", replyTo));
    return executed.thenApply(SandboxSilences::answerIn);
  }

  private static String answerIn(CommandResult result) {
    Outcome outcome = Outcome.of(result.outcome());
    if (!outcome.isDone()) {
      throw new SandboxException(SandboxException.Kind.CONFLICT, outcome.said());
    }
    return outcome.said();
  }

  private CompletionStage<String> store(SilenceAction action, long nowNanos) {
    String id = action.id().isEmpty() ? UUID.randomUUID().toString() : action.id();
    SandboxEvent.Activity event =
        action instanceof SilenceAction.Add add
            ? new SandboxEvent.Silenced(toStored(add.withId(id), nowNanos))
            : new SandboxEvent.SilenceEnded(id, nowNanos);
    CompletionStage<ResponderActivity> stored =
        sandboxes.ask(sandbox, replyTo -> new SandboxProtocol.AddActivity(event, replyTo));
    return stored.thenApply(activity -> id);
  }

  private StoredSilence toStored(SilenceAction.Add add, long nowNanos) {
    return StoredSilence.of(RunSilence.of(add, description.activity().runSilences(), nowNanos));
  }
}
