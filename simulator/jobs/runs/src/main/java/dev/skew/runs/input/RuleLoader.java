package dev.skew.runs.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.catalog.EntryKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the files, directories and built-in names of a command line, each file once. */
final class RuleLoader {
  private static final Set<FileKind> COMPANIONS =
      Set.of(FileKind.RULE_TESTS, FileKind.ROUTING, FileKind.PROFILE);

  private final RuleFile.Dialect dialect;
  private final Set<Path> visited = new HashSet<>();
  private final List<RuleFiles.Entry> entries = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private long characters;

  RuleLoader(RuleFile.Dialect dialect) {
    this.dialect = dialect;
  }

  /** Reports the problems of all files at once. */
  List<RuleFiles.Entry> load(List<Path> arguments) {
    for (Path argument : arguments) {
      try {
        Path path =
            Files.isDirectory(argument) ? argument : InputFiles.locate(argument, EntryKind.RULES);
        if (Files.isDirectory(path)) {
          addDirectory(path);
        } else {
          addFile(argument.toString(), path, arguments.size() > 1);
        }
      } catch (BadInputException e) {
        problems.addAll(e.problems());
      }
    }
    if (!problems.isEmpty() || entries.isEmpty()) {
      throw new BadInputException(problems.isEmpty() ? notes : problems);
    }
    return entries;
  }

  List<String> notes() {
    return notes;
  }

  /** A shell pattern such as {@code *.yml} also matches the files that are kept with rules. */
  private void addFile(String name, Path path, boolean isOneOfMany) {
    String text = InputFiles.ruleText(path);
    if (isOneOfMany && COMPANIONS.contains(FileKind.of(text))) {
      notes.add(name + ": skipped; not a rule file");
    } else {
      add(name, path, text);
    }
  }

  private void addDirectory(Path directory) {
    List<Path> files = RuleDirectory.files(directory);
    List<String> others = new ArrayList<>();
    for (Path file : files) {
      String text = RuleDirectory.isUnrelated(file) ? null : InputFiles.ruleText(file);
      if (text != null && FileKind.of(text) == FileKind.RULES) {
        add(file.toString(), file, text);
      } else {
        others.add(directory.relativize(file).toString());
      }
    }
    if (others.size() == files.size()) {
      throw new BadInputException(
          directory + ": no rule files; expected .yml, .yaml, .json or .rules files with groups");
    }
    if (!others.isEmpty()) {
      notes.add(directory + ": skipped, not rule files: " + RuleDirectory.listing(others));
    }
  }

  private void add(String name, Path path, String text) {
    try {
      // A pipe has no real path.
      if (!visited.add(Files.isRegularFile(path) ? path.toRealPath() : path)) {
        return;
      }
      characters += text.length();
      if (characters > InputFiles.MAX_TOTAL_CHARACTERS) {
        throw new BadInputException(
            "%s: the rule files exceed %d characters in total; name fewer files"
                .formatted(name, InputFiles.MAX_TOTAL_CHARACTERS));
      }
      entries.add(new RuleFiles.Entry(path, text, RuleFile.read(name, text, dialect)));
    } catch (BadFileException e) {
      e.problems().forEach(problem -> problems.add(problem.toString()));
    } catch (IOException e) {
      problems.add(name + ": " + InputFiles.reason(path, e));
    }
  }
}
