package dev.skew.serve.http.sandbox;

import com.typesafe.config.ConfigException;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.TeamRunbooks;
import dev.skew.rehearse.shell.interpreter.Shell;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Loads custom runbooks from a directory. */
public final class RunbookDirectory {

  private static final int MAX_NAMES = 3;

  private RunbookDirectory() {}

  /**
   * Reads every YAML file in a directory.
   *
   * @param directory empty for none
   * @throws ConfigException with the problems of all files
   */
  public static List<Runbook> read(String directory) {
    List<Runbook> runbooks = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Path file : files(directory, "*.{yml,yaml}")) {
      try {
        runbooks.add(Runbook.read(file.toString(), Files.readString(file), Shell::validate));
      } catch (BadFileException e) {
        problems.add(e.getMessage());
      } catch (IOException e) {
        problems.add(file + ": not a readable UTF-8 text file");
      }
    }
    if (!problems.isEmpty()) {
      throw new ConfigException.BadValue("skew.runbooks", String.join("\n", problems));
    }
    return runbooks;
  }

  /** A warning about the Markdown files in a directory, which {@link #read} leaves out. */
  public static Optional<String> skippedMarkdown(String directory) {
    List<String> names =
        files(directory, "*").stream()
            .map(file -> String.valueOf(file.getFileName()))
            .filter(TeamRunbooks::isMarkdown)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s: not serving %s; Markdown runbooks belong in the runbooks directory of a course"
                .formatted(directory, Listing.of(names, MAX_NAMES)));
  }

  private static List<Path> files(String directory, String glob) {
    if (directory.isEmpty()) {
      return List.of();
    }
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(Path.of(directory), glob)) {
      found.forEach(files::add);
    } catch (IOException e) {
      throw new ConfigException.BadValue("skew.runbooks", "cannot read directory " + directory);
    }
    Collections.sort(files);
    return files;
  }
}
