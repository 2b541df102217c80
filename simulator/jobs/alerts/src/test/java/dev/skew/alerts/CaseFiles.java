package dev.skew.alerts;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files of a test in one directory. Those of {@code alert-cases} are copied there on use. */
public class CaseFiles {

  private final Path directory;

  public CaseFiles(Path directory) {
    this.directory = directory;
  }

  public Path directory() {
    return directory;
  }

  /** Starts a request to tune these rule files. */
  TuneCase tune(String... ruleFiles) {
    return new TuneCase(this, List.of(ruleFiles));
  }

  public String read(String name) throws IOException {
    return Files.readString(file(name));
  }

  public void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  /** Writes a rule file with one group; each rule is the inside of a YAML flow mapping. */
  public void rules(String name, String... rules) throws IOException {
    write(
        name,
        "groups:\n- name: g\n  interval: 15s\n  rules:\n  - {"
            + String.join("}\n  - {", rules)
            + "}\n");
  }

  public Path file(String name) throws IOException {
    Path file = directory.resolve(name);
    try (InputStream in = CaseFiles.class.getResourceAsStream("/alert-cases/" + name)) {
      if (in != null && !Files.exists(file)) {
        Files.copy(in, file);
      }
    }
    return file;
  }
}
