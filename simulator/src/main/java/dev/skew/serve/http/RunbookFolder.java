package dev.skew.serve.http;

import com.typesafe.config.ConfigException;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.shell.Shell;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The folder with a team's own runbooks. */
final class RunbookFolder {

  private RunbookFolder() {}

  /**
   * Reads every YAML file in a folder.
   *
   * @param folder empty for none
   * @throws ConfigException with all that is wrong in them
   */
  static List<Runbook> read(String folder) {
    List<Runbook> own = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Path file : folder.isEmpty() ? List.<Path>of() : files(Path.of(folder))) {
      try {
        own.add(Runbook.read(file.toString(), Files.readString(file), Shell::complaintOn));
      } catch (BadFileException e) {
        problems.add(e.getMessage());
      } catch (IOException e) {
        problems.add(file + ": not a readable UTF-8 text file");
      }
    }
    if (!problems.isEmpty()) {
      throw new ConfigException.BadValue("skew.runbooks", String.join("\n", problems));
    }
    return own;
  }

  private static List<Path> files(Path folder) {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "*.{yml,yaml}")) {
      found.forEach(files::add);
    } catch (IOException e) {
      throw new ConfigException.BadValue("skew.runbooks", "cannot read directory " + folder);
    }
    Collections.sort(files);
    return files;
  }
}
