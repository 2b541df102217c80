package dev.skew.serve.cli.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.serve.cli.console.BadInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Loads the runbooks available in a shell. */
public final class RunbookFiles {

  private RunbookFiles() {}

  /** The user's runbooks together with the built-in ones. */
  public static List<Runbook> read(List<Path> userFiles) throws BadInputException {
    List<Runbook> runbooks = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Path file : userFiles) {
      try {
        String text = InputFiles.text(file, EntryKind.RUNBOOK, "a runbook");
        runbooks.add(Runbook.read(file.toString(), text, Shell::validate));
      } catch (BadFileException e) {
        e.problems().forEach(each -> problems.add(each.toString()));
      }
    }
    if (!problems.isEmpty()) {
      throw new BadInputException(problems);
    }
    return RunbookPack.standardWith(runbooks);
  }
}
