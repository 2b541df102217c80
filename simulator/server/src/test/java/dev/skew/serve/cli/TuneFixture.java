package dev.skew.serve.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs command lines whose file arguments are in one directory, copied from resources on use. */
public record TuneFixture(Path directory) {

  /** Words that end in a YAML extension or a slash are paths. */
  public Answer run(String line) throws IOException {
    return run(new Terminal(new Simulation()), line);
  }

  public Answer run(Terminal terminal, String line) throws IOException {
    List<String> words = new ArrayList<>();
    for (String word : line.split(" ", -1)) {
      words.add(word.matches(".*(\\.ya?ml|/)") ? file(word).toString() : word);
    }
    return terminal.type(words.toArray(String[]::new));
  }

  public JsonNode json(String line) throws IOException {
    return new ObjectMapper().readTree(run(line + " --format json").out());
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

  private Path file(String name) throws IOException {
    Path file = directory.resolve(name);
    try (InputStream in = TuneFixture.class.getResourceAsStream("/alert-cases/" + name)) {
      if (in != null && !Files.exists(file)) {
        Files.copy(in, file);
      }
    }
    return file;
  }
}
