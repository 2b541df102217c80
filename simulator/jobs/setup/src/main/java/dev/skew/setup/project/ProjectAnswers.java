package dev.skew.setup.project;

import dev.skew.project.Project;
import dev.skew.rehearse.assume.SettingEdits;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.catalog.ScenarioBase;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.setup.draft.AnswerComments;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.Starter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Writes answers such as {@code api:postgres.timeout=none} into a project, without a new draft. */
public final class ProjectAnswers {

  private ProjectAnswers() {}

  /** Other corrections, and the withdrawal of an answer, need the inputs of the draft. */
  public static boolean areAll(List<String> corrections) {
    return corrections.stream().allMatch(each -> !parse(List.of(each)).isEmpty());
  }

  /** Whether one of some corrections names the environment to read. */
  public static boolean chooseEnvironment(List<String> corrections) {
    return read(corrections).environment().isPresent();
  }

  /**
   * Edits the scenario. A drafted project also keeps the answers for its next draft.
   *
   * @throws BadInputException if an answer does not fit, in which case nothing has been written
   */
  public static ProjectChanges write(Path directory, List<String> lines) {
    List<Corrections.Stated> answers = parse(lines);
    Path system =
        Project.require(directory, "--set found no project; name its directory, add --from")
            .system();
    String name =
        directory
            .toAbsolutePath()
            .normalize()
            .relativize(system.toAbsolutePath().normalize())
            .toString();
    ProjectWriter project = new ProjectWriter(directory);
    project.put(name, answered(system, editsOf(system), answers));

    String drafted = ProjectWriter.draftedCopyOf(Starter.SCENARIO_FILE);
    if (name.equals(Starter.SCENARIO_FILE) && project.read(drafted).isPresent()) {
      // Otherwise the next draft would take the answers for edits, which outlast their withdrawal.
      SettingEdits edits = editsOf(project.path(drafted));
      List<SettingValue> refused = edits.stateFitting(valuesOf(answers));
      List<Corrections.Stated> fitting =
          answers.stream()
              .filter(each -> !refused.contains(SettingValue.parse(each.statement())))
              .toList();
      project.put(drafted, textOf(project.path(drafted), edits, fitting));
      StoredCorrections.update(project, fitting.stream().map(Corrections.Stated::text).toList());
    }
    return project.write();
  }

  private static List<Corrections.Stated> parse(List<String> lines) {
    return read(lines).statedAnswers();
  }

  private static List<SettingValue> valuesOf(List<Corrections.Stated> answers) {
    return answers.stream().map(each -> SettingValue.parse(each.statement())).toList();
  }

  private static Corrections read(List<String> lines) {
    try {
      return Corrections.parse(lines);
    } catch (InitException e) {
      throw new BadInputException(e.problems());
    }
  }

  private static SettingEdits editsOf(Path file) {
    String text = InputFiles.anyText(file);
    if (Files.isSymbolicLink(file) || ScenarioBase.isNamedIn(text)) {
      throw new BadInputException(
          file
              + ": is a link or has a base, which other scenarios may share; edit the file yourself");
    }
    return new SettingEdits(text, read(file, text, "correct the scenario first:"));
  }

  private static String answered(Path file, SettingEdits edits, List<Corrections.Stated> answers) {
    try {
      edits.state(valuesOf(answers));
    } catch (IllegalArgumentException e) {
      throw new BadInputException(file + ": " + e.getMessage());
    }
    return textOf(file, edits, answers);
  }

  private static String textOf(Path file, SettingEdits edits, List<Corrections.Stated> answers) {
    String text =
        edits
            .textInPlace()
            .map(each -> AnswerComments.write(each, edits, answers))
            .orElseThrow(
                () ->
                    new BadInputException(
                        file
                            + ": the answers cannot be written without losing its comments or aliases; edit the file yourself"));
    read(file, text, "the answers would make the scenario invalid; change them:");
    return text;
  }

  private static Scenario read(Path file, String text, String remedy) {
    try {
      return ScenarioReader.read(file.toString(), text);
    } catch (ScenarioException e) {
      throw new BadInputException(
          Stream.concat(Stream.of(remedy), String.valueOf(e.getMessage()).lines()).toList());
    }
  }
}
