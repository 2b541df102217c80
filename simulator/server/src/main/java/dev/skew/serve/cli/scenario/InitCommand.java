package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.draft.Corrections;
import dev.skew.rehearse.init.draft.Starter;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.result.DisplayText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Writes the files of a starter project, or drafts them from a team's own files. */
@Command(
    name = "init",
    description = {
      "Create a starter project, or a scenario of your own system.",
      "",
      "Writes scenario.yaml, rules.yml and .github/workflows/skew.yml. With --from, drafts"
          + " scenario.yaml and profile.yml from your files, and lists what it assumed or could not"
          + " model. It runs nothing from them and copies no secret. The paths of your rules and"
          + " routing go to skew-project.yaml. If any of the files to write exists, nothing is"
          + " written.",
      "",
      "In that directory, check, tune, run, train, import and serve find these files."
    })
public final class InitCommand extends CliCommand {
  private static final List<String> FILES =
      List.of("scenario.yaml", "rules.yml", ".github/workflows/skew.yml");

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "Directory to write to, created if necessary (default: the working directory).")
  private Path directory = Path.of("");

  @Mixin private InitInputs from = new InitInputs();

  @Override
  public Integer call() throws BadFileException {
    if (from.areGiven()) {
      draft();
    } else {
      copyStarter();
    }
    return ExitCode.MET;
  }

  private void copyStarter() {
    List<Path> targets = freeTargets(FILES);
    write(
        targets,
        targets.stream()
            .map(file -> BundledText.read(InitCommand.class, "/starter/" + file.getFileName()))
            .toList());
    listNextSteps(true);
  }

  private void draft() throws BadFileException {
    List<Path> targets = freeTargets(List.of(Starter.SCENARIO_FILE, Starter.PROFILE_FILE));
    Notes notes = new Notes();
    InitInputs.Read read;
    Starter starter;
    try {
      read = from.read(directory, notes, console);
      starter =
          Starter.draft(read.inputs(), read.measurements(), Corrections.parse(List.of()), notes);
    } catch (InitException e) {
      throw new BadInputException(e.problems());
    }
    List<Path> others = freeTargets(List.copyOf(read.projectFiles().keySet()));
    console.println("read " + read.inputs().summary());
    write(targets, List.of(starter.scenario(), starter.profile()));
    write(others, List.copyOf(read.projectFiles().values()));
    list("Calls", starter.graph().lines());
    list(
        "Confirm",
        notes.questions().stream().map(each -> each.text() + ": " + each.remedy()).toList());
    notes.sections().forEach(this::list);
    listNextSteps(read.hasRules());
  }

  private void listNextSteps(boolean hasRules) {
    List<String> steps = new ArrayList<>();
    String program = services.program();
    if (!absolute(directory).equals(absolute(services.directory()))) {
      steps.add("cd " + quoted(directory));
      boolean isRelativePath = program.matches("[^/'].*/.*");
      program = isRelativePath ? quoted(absolute(Path.of(program))) : program;
    }
    steps.add(
        program
            + " tune    # which failures page nobody"
            + (hasRules ? "" : "; put your alerts in rules.yml"));
    steps.add(program + " run     # run the scenario");
    steps.add(program + " train   # handle an incident on this system");
    list("Next steps", steps);
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private void list(String heading, List<String> lines) {
    if (!lines.isEmpty()) {
      console.paragraph(heading);
      lines.forEach(line -> console.println("  " + Console.printable(line)));
    }
  }

  private static String quoted(Path file) {
    return DisplayText.quoted(file.toString());
  }

  private List<Path> freeTargets(List<String> names) {
    List<Path> targets = names.stream().map(directory::resolve).toList();
    List<String> conflicts =
        targets.stream()
            .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
            .map(file -> file + ": already exists; remove it or specify another directory")
            .toList();
    if (!conflicts.isEmpty()) {
      throw new BadInputException(conflicts);
    }
    return targets;
  }

  private void write(List<Path> targets, List<String> texts) {
    try {
      for (Path file : targets) {
        Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
      }
      for (int i = 0; i < targets.size(); i++) {
        Files.writeString(targets.get(i), texts.get(i), StandardOpenOption.CREATE_NEW);
        console.println("created " + targets.get(i));
      }
    } catch (IOException e) {
      throw new BadInputException(
          "cannot create " + e.getMessage() + "; specify a writable directory");
    }
  }
}
