package dev.skew.rehearse.runbook;

import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.runbook.Checklist.Item;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats runbooks and their progress for a terminal. */
public final class ChecklistText {

  private static final Pattern VARIABLE = Pattern.compile("\\$([A-Z][A-Z_]+)\\b");

  private ChecklistText() {}

  /** The list of runbooks, with a mark on those whose alerts are firing. */
  public static String of(Checklists checklists) {
    StringBuilder text = new StringBuilder();
    for (Runbook each : checklists.listed()) {
      String mark = checklists.isTriggered(each) ? "!" : " ";
      text.append("%s %-22s %s\n".formatted(mark, each.name(), each.symptom()));
    }
    return text.toString();
  }

  /** A runbook with its steps. */
  public static String of(Checklist checklist) {
    Runbook runbook = checklist.runbook();
    if (runbook.isDocument()) {
      return runbook.markdown() + "\n";
    }
    StringBuilder text = new StringBuilder();
    text.append(runbook.name()).append(": ").append(runbook.symptom()).append('\n');
    List<Item> items = checklist.items();
    for (int i = 0; i < items.size(); i++) {
      append(text, runbook.name(), i + 1, items.get(i));
    }
    List<String> variables = variables(runbook);
    if (!variables.isEmpty()) {
      text.append(
          "Replace %s in the commands, or set a value with %s=...\n"
              .formatted("$" + String.join(", $", variables), variables.get(0)));
    }
    if (!runbook.contact().isEmpty()) {
      text.append("Contact: ").append(runbook.contact());
      text.append(runbook.escalation().isEmpty() ? "" : "; escalation: " + runbook.escalation());
      text.append('\n');
    }
    return text.toString();
  }

  /** The variables that the commands use and do not set. */
  private static List<String> variables(Runbook runbook) {
    String commands = runbook.steps().stream().map(Step::command).collect(Collectors.joining("\n"));
    return VARIABLE
        .matcher(commands)
        .results()
        .map(found -> found.group(1))
        .distinct()
        .filter(name -> !sets(commands, name))
        .toList();
  }

  /** An argument such as {@code TIMEOUT=$TIMEOUT} only passes the variable on. */
  private static boolean sets(String commands, String name) {
    return Pattern.compile("\\b%1$s=(?!\\$%1$s\\b)".formatted(name)).matcher(commands).find();
  }

  private static void append(StringBuilder text, String runbook, int number, Item item) {
    Step step = item.step();
    String answer = step.answer().isEmpty() ? "" : "(" + step.answer() + ") ";
    String link = step.linkedRunbook().map(name -> ": runbook " + name).orElse("");
    text.append(
        "%s %2d  %s%s%s%s\n".formatted(mark(item), number, answer, step.task(), link, since(item)));
    String command = step.command().isEmpty() || !link.isEmpty() ? "" : "$ " + step.command();
    boolean isStarted = item.state() == Checklist.State.BEGUN;
    if (isStarted || item.state() == Checklist.State.NEXT) {
      line(text, step.why());
      line(text, command);
      line(text, isStarted && link.isEmpty() ? "action taken; waiting for verification" : "");
      line(text, step.done().isEmpty() ? "$ runbook " + runbook + " done " + number : "");
    } else if (item.state() != Checklist.State.NOT_NEEDED) {
      line(text, command);
    }
    line(text, item.problem());
  }

  private static String since(Item item) {
    if (item.isSkipped()) {
      return "  skipped";
    }
    return item.sinceNanos().isPresent()
        ? "  " + Units.stopwatch(item.sinceNanos().getAsLong())
        : "";
  }

  private static String mark(Item item) {
    return switch (item.state()) {
      case DONE -> "[x]";
      case BEGUN -> "[~]";
      case NEXT -> "[>]";
      case OPEN -> "[ ]";
      case NOT_NEEDED -> "[-]";
    };
  }

  private static void line(StringBuilder text, String line) {
    if (!line.isEmpty()) {
      line.lines().forEach(each -> text.append("        ").append(each).append('\n'));
    }
  }
}
