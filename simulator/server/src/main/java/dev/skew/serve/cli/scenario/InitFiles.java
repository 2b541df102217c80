package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.LineMerge;
import dev.skew.runs.file.OutputException;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.Console;
import dev.skew.setup.draft.Starter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes the files of a project. A new draft is merged with the edits of the previous one. */
final class InitFiles {

  private final Path directory;
  private final Console console;

  /** The texts to write, by their paths in the project. */
  private final Map<String, String> texts = new LinkedHashMap<>();

  private final List<String> remarks = new ArrayList<>();

  InitFiles(Path directory, Console console) {
    this.directory = directory;
    this.console = console;
  }

  /** Refuses files that exist, unless an earlier draft wrote them. */
  void requireWritable(Collection<String> names, boolean isDraft) {
    List<String> conflicts =
        names.stream()
            .filter(name -> exists(name) && !(isDraft && exists(Starter.STATE_DIRECTORY + name)))
            .map(
                name ->
                    directory.resolve(name)
                        + ": already exists; remove it or specify another directory")
            .toList();
    if (!conflicts.isEmpty()) {
      throw new BadInputException(conflicts);
    }
  }

  private boolean exists(String name) {
    return Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS);
  }

  /** The text of a file; empty if there is none. */
  String read(String name) {
    return exists(name) ? InputFiles.anyText(directory.resolve(name)) : "";
  }

  void put(String name, String text) {
    texts.put(name, text);
  }

  /** Returns the draft of a file with the user's edits, as it will be written. */
  String putDraft(String name, String draft) {
    String base = read(Starter.STATE_DIRECTORY + name);
    String edited = read(name);
    String text = draft;
    if (exists(name) && !edited.equals(base)) {
      try {
        LineMerge merge = LineMerge.of(base, edited, draft);
        text = merge.text();
        remarks.add("kept your edits of " + directory.resolve(name));
        merge.dropped().stream()
            .filter(line -> !line.strip().startsWith("#"))
            .forEach(
                line ->
                    remarks.add(
                        "  instead of: "
                            + (line.isBlank()
                                ? "removing a line that you edited"
                                : Console.printable(line.strip()))));
      } catch (IllegalArgumentException e) {
        throw new BadInputException(
            directory.resolve(name) + ": has too many edits to merge; specify another directory");
      }
    }
    put(name, text);
    put(Starter.STATE_DIRECTORY + name, draft);
    return text;
  }

  boolean hasEdits() {
    return !remarks.isEmpty();
  }

  /** Replaces each file at once, and only after all texts are on the disk. */
  void write() {
    Map<Path, String> files = new LinkedHashMap<>();
    List<String> changes = new ArrayList<>();
    texts.forEach(
        (name, text) -> {
          files.put(directory.resolve(name), text);
          if (!name.startsWith(Starter.STATE_DIRECTORY)) {
            changes.add((exists(name) ? "updated " : "created ") + directory.resolve(name));
          }
        });
    try {
      files.keySet().forEach(OutputFile::createDirectoryOf);
      OutputFile.replaceAll(files, OutputFile::generated);
    } catch (OutputException e) {
      throw new BadInputException(e.getMessage() + "; specify a writable directory");
    }
    changes.forEach(console::println);
    remarks.forEach(console::println);
  }
}
