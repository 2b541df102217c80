package dev.skew.serve.sandbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.simulation.TimedCommand;

/**
 * A command of a sandbox and its origin.
 *
 * @param id the idempotency key
 * @param by the person who issued it; empty if unknown
 * @param typed the shell line of a trainee that issued it; empty for other commands, and before
 *     journal 7
 */
public record StoredCommand(
    String id,
    TimedCommand command,
    boolean byTrainer,
    String by,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String typed) {

  /**
   * Journal 3 stored no person. An inherited command keeps the ID and origin that it had before.
   */
  public StoredCommand {
    by = by == null ? "" : by;
    typed = typed == null ? "" : typed;
    if (byTrainer) {
      command = new TimedCommand(command.atNanos(), command.line(), id, false);
    } else if (!id.startsWith(SandboxState.INHERITED_ID_PREFIX)) {
      command = TimedCommand.ofResponder(command.atNanos(), command.line());
    }
  }

  /** A command that was not typed in a drill. */
  public StoredCommand(String id, TimedCommand command, boolean byTrainer, String by) {
    this(id, command, byTrainer, by, "");
  }

  /** The ID that clients see. An inherited command is stored by its position, but keeps its ID. */
  public String listedId() {
    return command.id().isEmpty() ? id : command.id();
  }

  public void writeTo(JsonObject json) {
    json.put("id", listedId())
        .putSeconds("at", command.atNanos())
        .put("command", command.line())
        .putUnlessEmpty("by", by);
  }
}
