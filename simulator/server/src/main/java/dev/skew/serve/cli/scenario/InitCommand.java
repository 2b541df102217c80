package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.ScenarioSchema;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.DraftGraph;
import dev.skew.setup.draft.Starter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the files of a starter project, or drafts them from a team's own files. */
@Command(
    name = "init",
    description = {
      "Create a starter project, or a scenario of your own system.",
      "",
      "Writes scenario.yaml, rules.yml and .github/workflows/skew.yml. With --from, drafts"
          + " scenario.yaml and profile.yml from your files, runs the draft briefly, and lists"
          + " the assumptions to confirm. It copies no secret. The paths of your rules and routing"
          + " go to skew-project.yaml. A new draft keeps the corrections and edits of the last;"
          + " no other file is overwritten. Exits with 1 if the draft is not healthy.",
      "",
      "In that directory, check, tune, run, train, import and serve find these files."
    })
public final class InitCommand extends CliCommand {
  private static final int MAX_QUESTIONS = 6;
  private static final List<String> FILES =
      List.of("scenario.yaml", "rules.yml", ".github/workflows/skew.yml");

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "Directory to write to, created if necessary (default: the working directory).")
  private Path directory = Path.of("");

  @Mixin private InitInputs from = new InitInputs();

  @Option(
      names = "--set",
      paramLabel = "CORRECTION",
      description =
          "Correct the draft, now and in later runs: NAME=KIND (application, entry, external, none"
              + " or a product), CALLER:CALLEE=USE (required, optional, none or a percentage), or"
              + " users=RATE. Repeatable.")
  private List<String> corrections = new ArrayList<>();

  @Override
  public Integer call() throws BadFileException {
    InitFiles files = new InitFiles(directory, console);
    if (from.areGiven()) {
      try {
        return draft(files);
      } catch (InitException e) {
        throw new BadInputException(e.problems());
      }
    }
    if (!corrections.isEmpty()) {
      throw new BadInputException(
          "--set requires --from; repeat the command that drafted the project");
    }
    files.requireWritable(FILES, false);
    FILES.forEach(
        name ->
            files.put(
                name,
                BundledText.read(InitCommand.class, "/starter/" + Path.of(name).getFileName())));
    files.write();
    listNextSteps(true);
    return ExitCode.MET;
  }

  private int draft(InitFiles files) throws BadFileException {
    files.requireWritable(List.of(Starter.SCENARIO_FILE, Starter.PROFILE_FILE), true);
    Corrections corrected = readCorrections(files);
    Notes notes = new Notes();
    InitInputs.Read read = from.read(directory, notes, console);
    Starter starter =
        Starter.draft(read.inputs(), read.measurements(), corrected, new Simulation(), notes);
    files.requireWritable(read.projectFiles().keySet(), true);
    String scenario = files.putDraft(Starter.SCENARIO_FILE, starter.scenario());
    String profile = files.putDraft(Starter.PROFILE_FILE, starter.profile());
    if (files.hasEdits()) {
      requireValid(scenario, profile);
    }
    read.projectFiles().forEach(files::putDraft);
    files.put(Starter.SCHEMA_FILE, ScenarioSchema.json());
    console.println("read " + Console.printable(read.inputs().summary()));
    files.write();
    boolean hasOptional = starter.graph().edges().stream().anyMatch(DraftGraph.Edge::isOptional);
    list(
        hasOptional ? "Calls (? marks those that requests can do without)" : "Calls",
        starter.graph().lines());
    list("Findings", notes.findings());
    listQuestions(notes.questions());
    console.paragraph(
        (starter.isHealthy() && !starter.graph().parts().isEmpty()
                ? "The draft%s is healthy until its fault. "
                    .formatted(files.hasEdits() ? ", without your edits," : "")
                : "")
            + "The end of "
            + Starter.SCENARIO_FILE
            + " lists all that it assumes and leaves out.");
    listNextSteps(read.hasRules());
    return starter.isHealthy() ? ExitCode.MET : ExitCode.FAILED;
  }

  /** Those of earlier runs, followed by those of this one. Other lines stay as they are. */
  private Corrections readCorrections(InitFiles files) {
    List<String> lines = files.read(Starter.CORRECTIONS_FILE).lines().map(String::strip).toList();
    List<String> stored =
        lines.stream()
            .map(line -> line.replaceFirst("#.*", ""))
            .filter(line -> !line.isEmpty())
            .toList();
    try {
      Corrections.parse(stored);
    } catch (InitException e) {
      throw new BadInputException(
          e.problems().stream()
              .map(each -> directory.resolve(Starter.CORRECTIONS_FILE) + ": " + each)
              .toList());
    }
    Corrections all =
        Corrections.parse(Stream.concat(stored.stream(), corrections.stream()).toList());
    if (!corrections.isEmpty()) {
      Set<String> replaced =
          corrections.stream().map(Corrections::subjectOf).collect(Collectors.toSet());
      List<String> kept = new ArrayList<>(lines);
      kept.removeIf(line -> replaced.contains(Corrections.subjectOf(line)));
      all.lines().stream()
          .filter(line -> replaced.contains(Corrections.subjectOf(line)))
          .forEach(kept::add);
      files.put(Starter.CORRECTIONS_FILE, String.join("\n", kept) + "\n");
    }
    return all;
  }

  private void requireValid(String scenario, String profile) {
    try {
      Starter.read(scenario, profile);
    } catch (InitException e) {
      List<String> problems = new ArrayList<>(e.problems());
      problems.set(
          0,
          "your edits do not fit the new draft, so nothing was written; undo them, or specify another directory:");
      throw new BadInputException(problems);
    }
  }

  private void listQuestions(List<Notes.Question> questions) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < Math.min(MAX_QUESTIONS, questions.size()); i++) {
      lines.add("%d. %s".formatted(i + 1, questions.get(i).text()));
      lines.add("   " + questions.get(i).remedy());
    }
    list("Confirm these, or repeat the command with the correction", lines);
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
}
