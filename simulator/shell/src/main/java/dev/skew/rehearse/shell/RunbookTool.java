package dev.skew.rehearse.shell;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.runbook.Checklist;
import dev.skew.rehearse.runbook.ChecklistText;
import dev.skew.rehearse.runbook.Checklists;
import dev.skew.rehearse.runbook.Runbook;
import java.util.List;
import java.util.Optional;

/** {@code runbook}: shows checklists and marks steps as done. */
record RunbookTool(Checklists checklists) {

  private static final String USAGE = "usage: runbook [NAME [done STEP | again]]";

  Turn run(Call call) {
    List<String> words = call.words();
    if (words.isEmpty()) {
      return Turn.print(ChecklistText.of(checklists));
    }
    String name = checklists.find(words.get(0)).map(Runbook::name).orElse(words.get(0));
    Optional<Checklist> checklist = checklists.of(name);
    if (checklist.isEmpty()) {
      List<String> known = checklists.runbooks().stream().map(Runbook::name).toList();
      return Turn.fail(
          1, "runbook: unknown runbook \"" + name + "\"" + Suggestions.hint(name, known));
    }
    if (words.size() == 1) {
      return Turn.print(ChecklistText.of(checklist.get()));
    }
    if (checklist.get().runbook().isDocument()) {
      return Turn.fail(1, "runbook: " + name + " is a document and has no steps to mark");
    }
    if (words.size() == 2 && words.get(1).equals("again")) {
      return new Turn.Tick(name, 0, () -> show(name));
    }
    return words.size() == 3 && words.get(1).equals("done")
        ? tick(name, words.get(2), checklist.get().items().size())
        : Turn.fail(2, USAGE);
  }

  private Turn tick(String name, String step, int steps) {
    int number = step.matches("[0-9]{1,4}") ? Integer.parseInt(step) : 0;
    return number >= 1 && number <= steps
        ? new Turn.Tick(name, number, () -> show(name))
        : Turn.fail(1, "runbook: %s has steps 1 to %d, got %s".formatted(name, steps, step));
  }

  private Turn show(String name) {
    return Turn.print(checklists.of(name).map(ChecklistText::of).orElse(""));
  }
}
