package dev.skew.serve.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.simulation.TimedCommand;

/**
 * A command of a sandbox and its origin.
 *
 * @param id the idempotency key
 * @param by the person who issued it; empty if unknown
 */
public record StoredCommand(String id, TimedCommand command, boolean byTrainer, String by) {

  /**
   * Journal 3 stored no person. An inherited command keeps the ID and origin that it had before.
   */
  public StoredCommand {
    by = by == null ? "" : by;
    if (byTrainer) {
      command = new TimedCommand(command.atNanos(), command.line(), id, false);
    } else if (!id.startsWith(SandboxState.INHERITED_ID_PREFIX)) {
      command = TimedCommand.ofResponder(command.atNanos(), command.line());
    }
  }

  public void writeTo(JsonObject json) {
    json.put("id", id)
        .putSeconds("at", command.atNanos())
        .put("command", command.line())
        .putUnlessEmpty("by", by);
  }
}
