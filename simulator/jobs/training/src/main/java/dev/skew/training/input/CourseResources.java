package dev.skew.training.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.input.FileKind;
import dev.skew.rehearse.runbook.TeamRunbooks;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.training.course.GrafanaDashboard;
import java.nio.file.Path;

/** Recognizes and validates the runbooks and dashboards of a course. */
final class CourseResources {

  private CourseResources() {}

  static boolean isRunbook(Path file) {
    return TeamRunbooks.isMarkdown(file.toString())
        || (file.toString().matches("(?i).*\\.ya?ml")
            && FileKind.of(InputFiles.anyText(file)) == FileKind.RUNBOOK);
  }

  static boolean isDashboard(Path file) {
    return file.toString().matches("(?i).*\\.json")
        && InputFiles.anyText(file).matches("(?s).*(panels|rows).*");
  }

  static SourceText runbook(Path file, String name) {
    try {
      SourceText source = new SourceText(name, InputFiles.text(file, "a runbook"));
      return TeamRunbooks.validate(file.toString(), source, Shell::validate);
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }

  static SourceText dashboard(Path file, String name) {
    try {
      return GrafanaDashboard.read(file.toString(), new SourceText(name, InputFiles.anyText(file)));
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }
}
