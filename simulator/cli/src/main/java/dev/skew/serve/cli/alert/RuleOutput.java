package dev.skew.serve.cli.alert;

import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.input.ChartTemplate;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.template.ChartValues;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSource;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.FileParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The target of {@code --write}: a file for one rule file, otherwise a directory. The values of a
 * Helm chart take the place of its templates.
 *
 * @param files where each file is written, by its own path
 */
record RuleOutput(RuleFiles rules, Path target, Map<Path, Path> files) {

  /** Checks the target without writing, so that an error is reported before a long run. */
  static RuleOutput of(RuleFiles rules, Path target) {
    rules.files().forEach(RuleOutput::requireEditable);
    List<Path> originals = rules.files().stream().map(RuleOutput::editedPath).distinct().toList();
    boolean isFile =
        !Files.isDirectory(target)
            && (Files.exists(target) || target.toString().matches("(?i).*\\.(ya?ml|json)"));
    boolean hasDirectory =
        Files.isDirectory(target) || rules.paths().stream().anyMatch(Files::isDirectory);
    Map<Path, Path> files = new LinkedHashMap<>();
    if (originals.size() == 1 && (isFile || !hasDirectory)) {
      files.put(originals.get(0), target);
    } else if (isFile) {
      throw new BadInputException(
          "%s: cannot write %d rule files to one file; name a directory"
              .formatted(target, originals.size()));
    } else {
      Path base = commonDirectory(rules);
      originals.forEach(file -> files.put(file, target.resolve(base.relativize(absolute(file)))));
    }
    files.values().forEach(RuleOutput::requireWritable);
    return new RuleOutput(rules, target, files);
  }

  private static Path editedPath(RuleFiles.Entry file) {
    return file.template().map(each -> each.values().path()).orElse(file.path());
  }

  private Path targetOf(RuleFiles.Entry file) {
    return Objects.requireNonNull(files.get(editedPath(file)));
  }

  /** Writes every rule file, changed or not, once all edits are verified. Returns their paths. */
  List<Path> write(FinishedTuning tuning) {
    if (!tuning.outcome().editProblems().isEmpty()) {
      List<String> problems = new ArrayList<>(List.of(target + ": not written"));
      problems.addAll(tuning.outcome().editProblems());
      throw new BadInputException(problems);
    }
    List<RuleSource> edited = edited(tuning);
    Map<Path, String> texts = new LinkedHashMap<>();
    for (int i = 0; i < edited.size(); i++) {
      if (rules.files().get(i).template().isEmpty()) {
        texts.put(targetOf(rules.files().get(i)), edited.get(i).text());
      }
    }
    for (ChartValues chart :
        rules.templates().stream().map(ChartTemplate::values).distinct().toList()) {
      Path file = Objects.requireNonNull(files.get(chart.path()));
      // The values can have rules of their own, which are already edited.
      texts.put(file, withChanges(chart, texts.getOrDefault(file, chart.text()), tuning));
    }
    files.values().forEach(OutputFile::createDirectoryOf);
    OutputFile.replaceAll(texts, OutputFile::named);
    return List.copyOf(files.values());
  }

  boolean isUnchanged(FinishedTuning tuning) {
    return edited(tuning).stream()
        .map(RuleSource::text)
        .toList()
        .equals(rules.sources().stream().map(RuleSource::text).toList());
  }

  /** Says which values of charts {@link #write} changes. */
  String describeValues(FinishedTuning tuning) {
    List<String> names =
        rules.templates().stream()
            .flatMap(each -> tuning.changedValues(each.values()).keySet().stream())
            .distinct()
            .toList();
    return names.isEmpty()
        ? "the values of the templates are unchanged"
        : "changed " + String.join(", ", names);
  }

  private static String withChanges(ChartValues chart, String text, FinishedTuning tuning) {
    return FileParser.parseInput(
        () -> ChartValues.read(chart.path(), text).with(tuning.changedValues(chart)).text());
  }

  /**
   * The rules that {@link #write} has written. They are not read back, as the target may be a pipe.
   */
  RuleFiles written(FinishedTuning tuning, RuleFile.Dialect dialect) throws BadFileException {
    List<RuleSource> edited = edited(tuning);
    List<RuleFiles.Entry> entries = new ArrayList<>();
    List<RuleGroup> groups = new ArrayList<>();
    for (int i = 0; i < edited.size(); i++) {
      RuleFiles.Entry file = rules.files().get(i);
      Path path = file.template().isPresent() ? file.path() : targetOf(file);
      String text = edited.get(i).text();
      RuleFile parsed = RuleFile.read(path.toString(), text, dialect);
      entries.add(new RuleFiles.Entry(path, text, parsed, file.isExtracted(), file.template()));
      groups.addAll(parsed.groups());
    }
    return new RuleFiles(List.copyOf(files.values()), groups, rules.model(), entries, List.of());
  }

  private List<RuleSource> edited(FinishedTuning tuning) {
    return tuning.editedRules().isEmpty() ? rules.sources() : tuning.editedRules();
  }

  private static void requireEditable(RuleFiles.Entry file) {
    if (file.isExtracted() && file.template().isEmpty()) {
      throw new BadInputException(
          file.path()
              + ": its rules are encoded, templated or patched, so they cannot be edited in place; remove --write, or name only the other rule files");
    }
  }

  private static void requireWritable(Path file) {
    Path existing = absolute(file);
    while (!Files.exists(existing)) {
      existing = parent(existing);
    }
    if (Files.isDirectory(existing) == Files.exists(file) || !Files.isWritable(existing)) {
      throw new BadInputException(
          "%s: cannot write: %s is not a writable %s"
              .formatted(file, existing, Files.exists(file) ? "file" : "directory"));
    }
    if (Files.exists(file)) {
      OutputFile.requireWritable(file);
    }
  }

  private static Path commonDirectory(RuleFiles rules) {
    List<Path> directories = new ArrayList<>();
    rules.files().forEach(file -> directories.add(parent(file.path())));
    rules.paths().stream()
        .filter(Files::isDirectory)
        .forEach(directory -> directories.add(absolute(directory)));
    Path common = directories.get(0);
    for (Path directory : directories) {
      while (!directory.startsWith(common)) {
        common = parent(common);
      }
    }
    return common;
  }

  private static Path parent(Path path) {
    return Objects.requireNonNull(absolute(path).getParent());
  }

  /** A file in the jar of an extension counts as being at the same path on disk. */
  private static Path absolute(Path path) {
    return Path.of(path.toString()).toAbsolutePath().normalize();
  }
}
