package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Timeline;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** The commands of a row: those of the fault grammar, and {@code end ID}, joined by semicolons. */
final class Commands {

  private static final String END = "end ";
  private static final Pattern SEPARATOR = Pattern.compile(";\\s*(?=chaos |end row-)");

  private Commands() {}

  static List<String> split(String text) {
    return text.isBlank() ? List.of() : List.of(SEPARATOR.split(text.strip()));
  }

  /** The ID of a row's timeline entry, by the position of the command in the row. */
  static String id(int row, int position) {
    return Timeline.entryId(row) + (position == 0 ? "" : "-" + (position + 1));
  }

  static String end(List<String> ids) {
    return END + String.join(",", ids);
  }

  static boolean isEnd(String command) {
    return command.startsWith(END);
  }

  /** The entries that an {@code end} command ends. */
  static List<String> ended(String command) {
    return List.of(command.substring(END.length()).strip().split("\\s*,\\s*"));
  }

  static FaultScript parse(String command) {
    try {
      return FaultGrammar.parse(command);
    } catch (FaultSyntaxException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static boolean isValid(String command) {
    try {
      FaultGrammar.parse(command);
      return true;
    } catch (FaultSyntaxException e) {
      return false;
    }
  }

  /** Whether a command stays active until it is ended. */
  static boolean canEnd(String command) {
    try {
      FaultGrammar.parse(command, new FaultGrammar.LineContext(null, Duration.ofSeconds(1)));
      return !command.contains("--duration");
    } catch (FaultSyntaxException e) {
      return false;
    }
  }

  static String withoutDuration(String command) {
    return command.replaceAll(" --duration[ =]\\S+", "");
  }
}
