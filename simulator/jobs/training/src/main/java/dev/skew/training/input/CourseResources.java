package dev.skew.training.input;

import dev.skew.monitoring.input.FileKind;
import dev.skew.rehearse.runbook.TeamRunbooks;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.runs.input.FileParser;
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
    SourceText source = new SourceText(name, InputFiles.text(file, "a runbook"));
    return FileParser.parseInput(
        () -> TeamRunbooks.validate(file.toString(), source, Shell::validate));
  }

  static SourceText dashboard(Path file, String name) {
    return FileParser.parseInput(
        () ->
            GrafanaDashboard.read(file.toString(), new SourceText(name, InputFiles.anyText(file))));
  }
}
