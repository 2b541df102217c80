package dev.skew.serve.cli.hint;

import dev.skew.incidents.read.TimelineReader;
import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.input.FileKind;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.pager.Routing;
import dev.skew.project.Project;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.BuiltIns;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.input.RecordingFile;
import dev.skew.serve.cli.input.TimelineFiles;
import dev.skew.serve.journal.JournalBackup;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes a file by asking the readers of each kind. A doubtful file is of no kind. */
public final class FileRecognizer {

  private static final Pattern YAML = Pattern.compile("(?i)\\.ya?ml$");

  /** The timeline reader finds rows in almost any text with times, so the name must agree. */
  private static final Pattern DOCUMENT =
      Pattern.compile("(?i)\\.(md|markdown|txt|html?|[ct]sv|jsonl)$");

  private static final Map<FileUse, EntryKind> BUILT_IN =
      Map.of(
          FileUse.TIMELINE,
          EntryKind.TIMELINE,
          FileUse.SCENARIO,
          EntryKind.SCENARIO,
          FileUse.RULES,
          EntryKind.RULES,
          FileUse.RULE_TESTS,
          EntryKind.RULE_TESTS,
          FileUse.PROFILE,
          EntryKind.PROFILE,
          FileUse.RUNBOOK,
          EntryKind.RUNBOOK,
          FileUse.DECISION,
          EntryKind.DECISION);

  private FileRecognizer() {}

  /** Whether a YAML file is a scenario without errors. */
  public static boolean isValidScenario(Path file) {
    return YAML.matcher(file.toString()).find()
        && FileKind.isSystem(file)
        && succeeds(() -> ScenarioFile.read(file, null));
  }

  /**
   * The uses of a file or a built-in name, or none if one of them is accepted. A pipe has none,
   * because it can be read only once.
   */
  static List<FileUse> usesIfMisplaced(String argument, List<FileUse> accepted) {
    List<FileUse> uses = usesOf(argument, accepted);
    return Collections.disjoint(uses, accepted) ? uses : List.of();
  }

  private static List<FileUse> usesOf(String argument, List<FileUse> accepted) {
    try {
      Path file = Path.of(argument);
      if (Files.notExists(file)) {
        return FileUse.matching(use -> isBuiltIn(argument, use));
      }
      return Files.isRegularFile(file) ? usesOfFile(file, accepted) : List.of();
    } catch (IOException
        | InvalidPathException
        | BadFileException
        | BadInputException unrecognized) {
      return List.of();
    }
  }

  private static boolean isBuiltIn(String name, FileUse use) {
    EntryKind kind = BUILT_IN.get(use);
    return kind != null && BuiltIns.find(name, List.of(kind)).isPresent();
  }

  private static List<FileUse> usesOfFile(Path file, List<FileUse> accepted)
      throws IOException, BadFileException {
    byte[] head = head(file, InputFiles.MAX_TEXT_BYTES);
    if (JournalBackup.resemblesBackup(head)) {
      return List.of(FileUse.BACKUP);
    }
    // The start of a recording is readable on its own, and a huge file must be refused quickly.
    if (succeeds(() -> RecordingFile.read(file, new String(head, StandardCharsets.UTF_8)))) {
      return List.of(FileUse.RECORDING);
    }
    if (!DOCUMENT.matcher(file.toString()).find()) {
      return usesOfYaml(file);
    }
    // Recognizing a timeline means reading all of it, which is wasted where one is accepted.
    return onlyIf(!accepted.contains(FileUse.TIMELINE) && isTimeline(file, head), FileUse.TIMELINE);
  }

  private static boolean isTimeline(Path file, byte[] head) throws BadFileException {
    if (FileKind.isSystem(file) || MetricsSheet.isSheet(head)) {
      return false;
    }
    // skew import asks for a missing zone or date, so any will do here.
    var options =
        new TimelineReader.Options(ZoneOffset.UTC, LocalDate.of(2020, 1, 1), Instant.now());
    return !TimelineReader.read(TimelineFiles.read(List.of(file), null), options)
        .incidents()
        .isEmpty();
  }

  /** {@link FileKind} always has an answer, so its guesses need confirmation. */
  private static List<FileUse> usesOfYaml(Path file) {
    Set<String> keys = FileKind.keysOf(file);
    String text = InputFiles.anyText(file);
    FileKind kind = FileKind.of(text);
    if (keys.isEmpty() || FileKind.isSystem(keys) != (kind == FileKind.SCENARIO)) {
      return List.of();
    }
    return switch (kind) {
      case SCENARIO -> onlyIf(!Project.isManifest(file), FileUse.SCENARIO);
      case RULES ->
          Routing.isConfiguration(text)
              ? List.of(FileUse.RULES, FileUse.ROUTING)
              : List.of(FileUse.RULES);
      case RULE_TESTS -> onlyIf(keys.contains("tests"), FileUse.RULE_TESTS);
      case ROUTING -> onlyIf(succeeds(() -> RuleFiles.routing(file)), FileUse.ROUTING);
      case PROFILE -> onlyIf(succeeds(() -> InputFiles.profile(file)), FileUse.PROFILE);
      case DECISION -> List.of(FileUse.DECISION);
      case RUNBOOK -> List.of(FileUse.RUNBOOK);
      case LESSON, EPISODES, PROJECT -> List.of();
    };
  }

  private static List<FileUse> onlyIf(boolean isConfirmed, FileUse use) {
    return isConfirmed ? List.of(use) : List.of();
  }

  private static boolean succeeds(Runnable reader) {
    try {
      reader.run();
      return true;
    } catch (BadInputException e) {
      return false;
    }
  }

  private static byte[] head(Path file, int length) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(length);
    }
  }
}
