package dev.skew.serve.cli.run;

import dev.skew.incidents.report.DraftReport;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Until;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code skew import} that write a scenario. */
final class DraftOptions {

  @Option(
      names = "--write",
      paramLabel = "FILE",
      description = "Draft a scenario from the incident and write it to this file.")
  private @Nullable Path file;

  @Option(
      names = "--force",
      description = "Replace the file of --write, --save-check or --report if it exists.")
  private boolean force;

  @Option(
      names = "--sooner",
      paramLabel = "DURATION",
      description = "Move the operator actions of the draft earlier by this much, such as 10m.")
  private @Nullable Until sooner;

  @Option(
      names = "--drill",
      description =
          "Write a drill: the faults last until they are repaired, and actions are removed.")
  private boolean drill;

  /**
   * Validates the options before any work is done.
   *
   * @param others the other files that the command will write
   */
  void validate(List<Path> others) {
    if (file == null && ((force && others.isEmpty()) || drill || sooner != null)) {
      throw new BadInputException("--force, --sooner and --drill require --write FILE");
    }
    if (drill && sooner != null) {
      throw new BadInputException(
          "--sooner and --drill cannot be combined; a drill has no operator actions");
    }
    Set<Path> seen = new LinkedHashSet<>();
    for (Path written : Stream.concat(file().stream(), others.stream()).toList()) {
      if (!seen.add(written.toAbsolutePath().normalize())) {
        throw new BadInputException(written + ": two options write this file; give each its own");
      }
      if (!force && Files.exists(written, LinkOption.NOFOLLOW_LINKS)) {
        throw new BadInputException(written + ": already exists; add --force to replace it");
      }
    }
  }

  boolean replaces(Path other) {
    return file != null
        && file.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
  }

  boolean isDrill() {
    return drill;
  }

  Optional<Path> file() {
    return Optional.ofNullable(file);
  }

  /** A written draft is named after its file. */
  Optional<String> name() {
    return file().map(each -> String.valueOf(each.getFileName()).replaceFirst("\\.[^.]*$", ""));
  }

  Optional<Duration> sooner() {
    return Optional.ofNullable(sooner).map(Until::sinceStart);
  }

  void write(DraftReport report) {
    if (file != null) {
      OutputFile.replace(file, drill ? report.drillYaml() : report.draft().yaml());
    }
  }
}
