package dev.skew.serve.cli.scenario;

import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.result.DisplayText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes the files of a starter project. */
@Command(
    name = "init",
    description = {
      "Create a starter scenario, alert rules and a CI workflow.",
      "",
      "Writes scenario.yaml, rules.yml and .github/workflows/skew.yml. If any of them exists,"
          + " nothing is written."
    })
public final class InitCommand extends CliCommand {
  private static final List<String> FILES =
      List.of("scenario.yaml", "rules.yml", ".github/workflows/skew.yml");

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "Directory to write to, created if necessary (default: the working directory).")
  private Path directory = Path.of("");

  @Override
  public Integer call() {
    List<Path> targets = FILES.stream().map(directory::resolve).toList();
    List<String> conflicts =
        targets.stream()
            .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
            .map(file -> file + ": already exists; remove it or specify another directory")
            .toList();
    if (!conflicts.isEmpty()) {
      throw new BadInputException(conflicts);
    }
    write(targets);
    targets.forEach(file -> console.println("created " + file));
    String scenario = DisplayText.quoted(targets.get(0).toString());
    String rules = DisplayText.quoted(targets.get(1).toString());
    console.printf(
        "%nNext steps%n  %1$s run %2$s --rules %3$s%n  %1$s tune %3$s --scenario %2$s%n",
        services.program(), scenario, rules);
    return ExitCode.MET;
  }

  private static void write(List<Path> targets) {
    try {
      for (Path file : targets) {
        Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
      }
      for (Path file : targets) {
        try (InputStream template =
            InitCommand.class.getResourceAsStream("/starter/" + file.getFileName())) {
          Files.copy(Objects.requireNonNull(template), file);
        }
      }
    } catch (IOException e) {
      throw new BadInputException(
          "cannot create " + e.getMessage() + "; specify a writable directory");
    }
  }
}
