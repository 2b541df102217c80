package dev.skew.serve.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.alerts.CaseFiles;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs command lines whose file arguments are in one directory, copied from resources on use. */
public final class TuneFixture extends CaseFiles {

  public TuneFixture(Path directory) {
    super(directory);
  }

  /** Words that end in a YAML extension or a slash are paths. */
  public Answer run(String line) throws IOException {
    return run(new Terminal(new Simulation()), line);
  }

  public Answer run(Terminal terminal, String line) throws IOException {
    List<String> words = new ArrayList<>();
    for (String word : line.split(" ", -1)) {
      words.add(word.matches(".*(\\.ya?ml|/)") ? file(word).toString() : word);
    }
    Answer answer = terminal.type(words.toArray(String[]::new));
    return words.get(0).equals("tune") ? answer.unwrapped() : answer;
  }

  public JsonNode json(String line) throws IOException {
    return new ObjectMapper().readTree(run(line + " --format json").out());
  }
}
