package dev.skew.serve.cli.run;

import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Until;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
      description = "Replace the file of --write or --save-check if it exists.")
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

  @Option(
      names = "--what-if",
      paramLabel = "ITEM",
      description = "Compare --scenario with an action item, such as 'pool web=50'. Repeatable.")
  List<String> items = new ArrayList<>();

  @Option(
      names = "--save-check",
      paramLabel = "FILE",
      description = "Write --scenario with all action items as a regression check for skew run.")
  @Nullable Path check;

  /**
   * Validates the options before any work is done, and returns whether there is a file to write.
   */
  boolean isGiven() {
    if (file == null && ((force && check == null) || drill || sooner != null)) {
      throw new BadInputException("--force, --sooner and --drill require --write FILE");
    }
    if (drill && sooner != null) {
      throw new BadInputException(
          "--sooner and --drill cannot be combined; a drill has no operator actions");
    }
    Path written = file == null ? check : file;
    if (written != null && !force && Files.exists(written, LinkOption.NOFOLLOW_LINKS)) {
      throw new BadInputException(written + ": already exists; add --force to replace it");
    }
    return file != null;
  }

  boolean replaces(Path other) {
    return file != null
        && file.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
  }

  boolean testsItems() {
    return check != null || !items.isEmpty();
  }

  boolean isDrill() {
    return drill;
  }

  Path file() {
    return Objects.requireNonNull(file);
  }

  /** Writes the chosen variant of a draft, and returns that variant. */
  Draft write(Draft draft) {
    Until shift = sooner;
    if (shift != null && !draft.hasActions()) {
      throw new BadInputException("--sooner: no row was recognized as an operator action");
    }
    Draft named = draft.named(String.valueOf(file().getFileName()).replaceFirst("\\.[^.]*$", ""));
    Draft variant = shift == null ? named : named.shiftActions(shift.sinceStart());
    OutputFile.replace(file(), drill ? variant.drillYaml() : variant.yaml());
    return variant;
  }
}
