package dev.skew.serve.cli.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.shell.Shell;
import dev.skew.serve.cli.console.BadInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The runbooks that lie beside a shell. */
public final class RunbookFiles {

  private RunbookFiles() {}

  /** A user's own with those that come with the program. */
  public static List<Runbook> read(List<Path> own) throws BadInputException {
    List<Runbook> runbooks = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Path file : own) {
      try {
        String text = InputFiles.text(file, BuiltIns.Kind.RUNBOOK, "a runbook");
        runbooks.add(Runbook.read(file.toString(), text, Shell::complaintOn));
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
