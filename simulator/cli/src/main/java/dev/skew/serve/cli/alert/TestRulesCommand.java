package dev.skew.serve.cli.alert;

import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.monitoring.input.FileKind;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.ruletest.RuleTestFile;
import dev.skew.observe.ruletest.RuleTestReport;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.help.Example;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the files that {@code promtool test rules} runs. */
@Command(
    name = "test-rules",
    description = {
      "Run rule unit tests written for promtool test rules.",
      "",
      "As in promtool, all groups are evaluated together at the evaluation_interval of the test"
          + " file. The exit code is 1 if a test fails."
    })
@Example(
    purpose = "Run the tests of a built-in rule file",
    line = "skew test-rules tests/truth-health")
@Example(purpose = "Run your own", line = "skew test-rules rules.test.yml")
public final class TestRulesCommand extends CliCommand {

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description = "Test files, directories or built-in names.")
  private List<Path> files = List.of();

  @Option(
      names = "--mode",
      paramLabel = "2|3",
      defaultValue = "3",
      description = "PromQL semantics: Prometheus 2.42 or 3 (default: ${DEFAULT-VALUE}).")
  private Mode mode = Mode.V3;

  @Override
  public Integer call() throws BadFileException, IOException {
    int checks = 0;
    int failures = 0;
    for (Path file : testFiles()) {
      RuleTestReport report = run(file);
      report.failures().forEach(console::println);
      checks += report.checks();
      failures += report.failures().size();
    }
    console.println(Sentences.count(checks, "check") + ", " + Sentences.count(failures, "failure"));
    return failures == 0 ? ExitCode.MET : ExitCode.FAILED;
  }

  private List<Path> testFiles() {
    List<Path> found = new ArrayList<>();
    for (Path argument : files) {
      Path path = InputFiles.locate(argument, EntryKind.RULE_TESTS);
      found.addAll(Files.isDirectory(path) ? testFilesIn(path) : List.of(path));
    }
    return found;
  }

  private static List<Path> testFilesIn(Path directory) {
    List<Path> found =
        RepositoryFile.below(directory, FileTree.YAML_OR_JSON).stream()
            .filter(TestRulesCommand::isTest)
            .map(file -> directory.resolve(file.path()))
            .toList();
    if (found.isEmpty()) {
      throw new BadInputException(directory + ": no test files; expected files with rule_files");
    }
    return found;
  }

  /** Refuses a file that cannot be read, since it may be a test that would fail. */
  private static boolean isTest(RepositoryFile file) {
    return FileTree.YAML_OR_JSON.matcher(file.path()).find()
        && !LeftOut.isHidden(file.path())
        && FileKind.of(file.content().get()) == FileKind.RULE_TESTS;
  }

  private RuleTestReport run(Path file) throws BadFileException, IOException {
    RuleTestFile tests = RuleTestFile.read(file.toString(), InputFiles.ruleText(file), mode);
    List<Path> paths = new ArrayList<>();
    for (String pattern : tests.ruleFiles()) {
      paths.addAll(matching(file, pattern));
    }
    RuleFile.Dialect dialect = new RuleFile.Dialect(mode, tests.intervalMillis());
    RuleFiles rules =
        paths.isEmpty() ? RuleFiles.NONE : RuleFiles.read(paths, Model.DEFAULT, dialect);
    rules.printNotes(console);
    return tests.run(rules.groups(), rules.merged().skipped());
  }

  /** The files that match a pattern relative to the test file, sorted by name. */
  private static List<Path> matching(Path file, String pattern) throws IOException {
    Path wanted = file.toAbsolutePath().resolveSibling(pattern).normalize();
    Path directory = wanted.getParent();
    List<Path> found = new ArrayList<>();
    if (directory != null && Files.isDirectory(directory)) {
      try (DirectoryStream<Path> matches =
          Files.newDirectoryStream(directory, String.valueOf(wanted.getFileName()))) {
        matches.forEach(found::add);
      }
    }
    if (found.isEmpty()) {
      throw new BadInputException(file + ": rule_files: no file matches " + pattern);
    }
    found.sort(null);
    return found;
  }
}
