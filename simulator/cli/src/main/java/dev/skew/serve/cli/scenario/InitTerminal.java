package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.InitException;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Prompt;
import dev.skew.setup.DraftReport;
import dev.skew.setup.draft.Corrections;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Asks the first questions of a draft in a terminal, and drafts again with the answers. */
final class InitTerminal {
  private static final int MAX_PROMPTS = 8;

  /** Writes a draft with the given corrections. */
  interface Drafter {
    DraftReport draft(List<String> corrections) throws BadFileException;
  }

  private final Console console;
  private final Prompt prompt;
  private final Set<String> asked = new HashSet<>();

  InitTerminal(Console console) {
    this.console = console;
    this.prompt = new Prompt(console);
  }

  /** Returns the last draft. An answer can raise further questions, which are asked too. */
  DraftReport confirm(DraftReport first, Drafter drafter) throws BadFileException {
    DraftReport report = first;
    while (prompt.isPossible()) {
      List<String> answers = ask(report);
      if (answers.isEmpty()) {
        break;
      }
      try {
        report = drafter.draft(answers);
      } catch (BadInputException e) {
        prompt.quote("These answers were not applied: " + e.getMessage());
      }
    }
    return report;
  }

  /** Another environment has other questions, so its choice ends the round. */
  private List<String> ask(DraftReport report) {
    List<Decision> open =
        report.firstQuestions().stream()
            .flatMap(each -> each.decisions().stream())
            .filter(each -> !asked.contains(each.prompt()))
            .limit(MAX_PROMPTS - asked.size())
            .toList();
    if (!open.isEmpty()) {
      console.println(console.paint(Paint.STRONG, "The draft so far"));
      report.draft().graph().lines().forEach(each -> prompt.quote("  " + each));
      console.println();
    }
    List<String> answers = new ArrayList<>();
    for (Decision decision : open) {
      asked.add(decision.prompt());
      show(decision);
      prompt.read(line -> answers.addAll(correctionsFor(line, decision)));
      console.println();
      if (decision.kind() == Decision.Kind.ENVIRONMENT && !answers.isEmpty()) {
        break;
      }
    }
    return answers;
  }

  private void show(Decision decision) {
    console.println(console.paint(Paint.STRONG, ControlCharacters.toSpaces(decision.prompt())));
    for (int i = 0; i < decision.choices().size(); i++) {
      prompt.quote("  %d. %s".formatted(i + 1, decision.choices().get(i).label()));
    }
    console.println("  Type a number or a correction, or press Enter to keep the draft as it is.");
  }

  private static List<String> correctionsFor(String typed, Decision decision) {
    int number = typed.matches("\\d{1,3}") ? Integer.parseInt(typed) : 0;
    if (number >= 1 && number <= decision.choices().size()) {
      return decision.choices().get(number - 1).corrections();
    }
    if (!typed.contains("=")) {
      throw new BadInputException(
          "expected a number from 1 to %d, or a correction such as %s"
              .formatted(
                  decision.choices().size(), decision.choices().get(0).corrections().get(0)));
    }
    List<String> corrections = List.of(typed.replaceFirst("^--set[ =]", ""));
    try {
      Corrections.parse(corrections);
    } catch (InitException e) {
      throw new BadInputException(e.problems());
    }
    return corrections;
  }
}
