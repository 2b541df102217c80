package dev.skew.serve.sandbox;

import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.OperatorLines.AuditEvent;
import dev.skew.rehearse.run.Run;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The actions of a sandbox as people read them: the line that a trainee typed, or else the action
 * in words. The run and its audit log know only the commands of the fault grammar.
 */
public final class ActionTexts {

  /** For readers that do not have the stored commands. */
  public static final ActionTexts IN_WORDS = new ActionTexts();

  /** By the whole line of a command, and by each of its steps. */
  private final Map<Action, String> typedLines = new HashMap<>(); // never iterated

  private record Action(long atNanos, String command) {}

  private ActionTexts() {}

  /** Reads the run, so it must be called on its thread. */
  public static ActionTexts of(SandboxRun run, List<StoredCommand> commands) {
    ActionTexts texts = new ActionTexts();
    Map<String, String> byEntry = new HashMap<>(); // never iterated
    for (int i = 0; i < commands.size(); i++) {
      StoredCommand each = commands.get(i);
      if (!each.typed().isEmpty()) {
        byEntry.put(Run.commandId(i), each.typed());
        texts.typedLines.put(
            new Action(each.command().atNanos(), each.command().line()), each.typed());
      }
    }
    for (SandboxRun.TimedFaultEvent each : run.faults()) {
      String typed = byEntry.get(each.event().entry());
      if (typed != null) {
        texts.typedLines.put(new Action(each.atNanos(), each.event().line()), typed);
      }
    }
    return texts;
  }

  public String of(long atNanos, String command) {
    String typed = typedLines.get(new Action(atNanos, command));
    return typed == null ? FaultGrammar.inWords(command) : typed;
  }

  /** Empty unless the message of the line quotes a command. */
  public Optional<String> of(long atNanos, LogLine line) {
    if (!(line.event() instanceof AuditEvent audit) || !audit.isQuotedInMessage()) {
      return Optional.empty();
    }
    List<String> nodes = audit.nodeNames();
    String typed = audit.isEnd() ? null : typedLines.get(new Action(atNanos, audit.command()));
    String action =
        typed == null ? FaultGrammar.inWords(audit.command(), nodes) : located(typed, nodes);
    String reason = line.message().substring(audit.description().length());
    return Optional.of((audit.isEnd() ? "ended: " : "") + action + reason);
  }

  /** A line that was typed on a host, or with a variable, does not name its node. */
  private static String located(String typed, List<String> nodes) {
    return nodes.size() == 1 && !typed.contains(nodes.get(0))
        ? typed + " (on " + nodes.get(0) + ")"
        : typed;
  }
}
