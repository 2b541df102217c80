package dev.skew.serve.http.sandbox;

import com.typesafe.config.ConfigException;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.shell.interpreter.Shell;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Loads custom runbooks from a directory. */
public final class RunbookDirectory {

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
    for (Path file : directory.isEmpty() ? List.<Path>of() : files(Path.of(directory))) {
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

  private static List<Path> files(Path directory) {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.{yml,yaml}")) {
      found.forEach(files::add);
    } catch (IOException e) {
      throw new ConfigException.BadValue("skew.runbooks", "cannot read directory " + directory);
    }
    Collections.sort(files);
    return files;
  }
}
