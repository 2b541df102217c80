package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.Opening;
import dev.skew.project.Project;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.HistoryException;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.setup.DraftJob;
import dev.skew.setup.DraftReport;
import dev.skew.setup.project.ExampleProject;
import dev.skew.setup.project.ProjectAnswers;
import dev.skew.setup.project.ProjectChanges;
import dev.skew.setup.project.StoredInputs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
      "Draft a simulation of your system from its files, or create a starter project.",
      "",
      "Writes scenario.yaml, rules.yml and .github/workflows/skew.yml. With --from, drafts"
          + " scenario.yaml and profile.yml from your files, runs the draft briefly, and lists"
          + " the assumptions to confirm, or asks in a terminal. It copies no secret. The paths of your rules and routing"
          + " go to skew-project.yaml. A new draft keeps the corrections and edits of the last;"
          + " no other file is overwritten. Exits with 1 if the draft is not healthy.",
      "",
      "In that directory, check, tune, run, train, import and serve find these files."
    })
@Example(
    purpose = "Draft your system from the repository in the working directory",
    line = "skew init --from .")
@Example(purpose = "Create a starter project in a new directory", line = "skew init starter")
@OptionGroup(title = "Everyday options", names = "--from --set --no-input --format")
@OptionGroup(title = "What to read", names = "--env --match")
@OptionGroup(title = "Helm charts and kustomizations", names = "--render --values --namespace")
public final class InitCommand extends CliCommand {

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
          "Correct the draft, now and in later runs: NAME=KIND (application, entry, job, external, none"
              + " or a product), CALLER:CALLEE=USE (required, optional, none or a percentage),"
              + " NAME.replicas=COUNT, users=RATE, zones=COUNT, env=NAME,"
              + " NAME.metrics=scraped|none, metric/NAME=MEANING, receiver/NAME=pager, or an answer that skew tune asks for, such as"
              + " api:db.timeout=none. In a drafted project, it needs no --from. A source can follow, as in"
              + " '# src/db.js:12 sets no timeout'. Repeatable.")
  private List<String> corrections = new ArrayList<>();

  @Option(names = "--no-input", description = "Never ask the questions of a draft in a terminal.")
  private boolean isSilent;

  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() throws BadFileException {
    if (!from.hasSources()
        && (format.isJson() || from.hasOptions() || !ProjectAnswers.areAll(corrections))) {
      StoredInputs.read(directory).ifPresent(this::recall);
    }
    if (!from.areGiven()) {
      if (format.isJson()) {
        throw new BadInputException("--format json prints a draft, so it requires --from");
      }
      return corrections.isEmpty() ? writeExample() : writeAnswers();
    }
    DraftReport report = draft(corrections);
    if (!isSilent && !format.isJson() && from.canBeReadAgain()) {
      // The project has stored the earlier corrections.
      report = new InitTerminal(console).confirm(report, this::draft);
    }
    if (format.isJson()) {
      console.printJson(report::writeJson);
    } else {
      Opening opening = report.opening();
      addNextSteps(opening, !report.rules().isEmpty());
      print(opening, report.blocks());
    }
    return report.draft().isHealthy() ? ExitCode.MET : ExitCode.FAILED;
  }

  /** A project's files must not make Skew run a program or request a URL. */
  private void recall(StoredInputs stored) {
    List<String> needed = from.recall(stored, !ProjectAnswers.chooseEnvironment(corrections));
    if (!needed.isEmpty()) {
      String reason =
          stored.placeholders().isEmpty()
              ? "the draft needs rendering, which only --render allows; run:"
              : "the draft read a URL or a pipe, which only --from can give; add any credentials, and run:";
      throw new BadInputException(reason + "\n" + commandWith(needed.stream()));
    }
  }

  /** This command with further arguments, to be copied. */
  private String commandWith(Stream<String> arguments) {
    Stream<String> project = Stream.of(directory.toString()).filter(each -> !each.isEmpty());
    Stream<String> output = Stream.of("--format=json").filter(any -> format.isJson());
    Stream<String> set = corrections.stream().flatMap(each -> Stream.of("--set", each));
    return Stream.of(project, arguments, output, set)
        .flatMap(each -> each)
        .map(each -> DisplayText.quoted(ControlCharacters.toSpaces(each)))
        .collect(Collectors.joining(" ", services.program() + " init ", ""));
  }

  private DraftReport draft(List<String> added) throws BadFileException {
    try {
      return DraftJob.run(from.request(directory, added, console), new Simulation());
    } catch (HistoryException e) {
      // The other commands take the URL in --prometheus.
      throw new BadInputException(String.valueOf(e.getMessage()).replace("--prometheus", "--from"));
    }
  }

  private int writeAnswers() {
    if (!ProjectAnswers.areAll(corrections)) {
      // An earlier release recorded only the inputs that have any monitoring.
      List<Path> known = Project.find(directory).map(Project::monitoring).orElse(List.of());
      Stream<String> inputs =
          known.isEmpty()
              ? Stream.of("PATH")
              : known.stream().map(each -> each.toString().isEmpty() ? "." : each.toString());
      throw new BadInputException(
          "--set requires --from, because no draft has recorded its inputs here; run this with the files that deploy your system:\n"
              + commandWith(Stream.concat(Stream.of("--from"), inputs)));
    }
    ProjectChanges changes = ProjectAnswers.write(directory, corrections);
    print(new Opening(), List.of(new Items(Items.Style.LINES, changes.items())));
    return ExitCode.MET;
  }

  private int writeExample() {
    Opening opening = new Opening();
    ExampleProject.writeTo(directory).files().forEach(each -> opening.result(each.description()));
    addNextSteps(opening, true);
    print(opening, List.of());
    return ExitCode.MET;
  }

  private void addNextSteps(Opening opening, boolean hasRules) {
    String program = services.program();
    if (!absolute(directory).equals(absolute(services.directory()))) {
      opening.step("Go to the project:", "cd " + quoted(directory));
      boolean isRelativePath = program.matches("[^/'].*/.*");
      program = isRelativePath ? quoted(absolute(Path.of(program))) : program;
    }
    if (hasRules) {
      opening.step("See which alerts cannot notify, or cannot be tested:", program + " check");
    } else {
      opening.step("No rules were found, so first put your alerts in rules.yml.");
    }
    opening.step("See which failures page nobody:", program + " tune");
    opening.step("Run the scenario:", program + " run");
    opening.step("Handle an incident on this system:", program + " train");
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private void print(Opening opening, List<Block> blocks) {
    console.print(new Document("Project", opening, blocks));
  }

  private static String quoted(Path file) {
    return DisplayText.quoted(file.toString());
  }
}
