package dev.skew.conformance;

import dev.skew.conformance.Probe.Filter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses a transcript. Errors name the file and the line. */
final class TranscriptReader {

  private final Path file;
  private final List<String> lines;
  private final Masks masks;

  /** The number of lines that have been read. */
  private int position;

  private TranscriptReader(Path file, List<String> lines, Masks masks) {
    this.masks = masks;
    this.file = file;
    this.lines = lines;
  }

  static Transcript read(Path file) throws IOException {
    TranscriptReader reader =
        new TranscriptReader(
            file, Files.readAllLines(file), Masks.read(file.resolveSibling("masks")));
    try {
      return reader.transcript();
    } catch (IllegalArgumentException | IOException e) {
      throw new IllegalArgumentException(file + ":" + reader.position + ": " + e.getMessage(), e);
    }
  }

  private Transcript transcript() throws IOException {
    String scenario = next("scenario").orElseThrow(() -> expected("scenario FILE"));
    String programs = next("programs").orElse("");
    List<Step> steps = new ArrayList<>();
    while (nextContent() < lines.size()) {
      steps.add(step());
    }
    return new Transcript(file, lines, file.resolveSibling(scenario), programs, steps);
  }

  private Step step() throws IOException {
    int line = nextContent() + 1;
    Probe probe = probe();
    int end = position;
    List<String> recorded = all("=");
    String difference = next("differs").orElse("");
    List<String> simulated = difference.isEmpty() ? recorded : all("!");
    if (!difference.isEmpty() && (simulated.isEmpty() || probe.agree(recorded, simulated))) {
      throw new IllegalArgumentException("\"differs\" needs \"!\" lines unlike the recorded ones");
    }
    return new Step(line, end, probe, recorded, difference, simulated);
  }

  private Probe probe() throws IOException {
    Optional<String> command = next("$");
    if (command.isPresent()) {
      return new Probe.Command(continued(command.get()), filters());
    }
    Optional<String> recipe = next("run");
    if (recipe.isPresent()) {
      return new Probe.Command("(\n" + Recipes.script(recipe.get()) + "\n)", filters());
    }
    Optional<String> query = next("series");
    if (query.isPresent()) {
      return new Probe.Series(
          continued(query.get()), next("? within").map(Double::parseDouble).orElse(0.0));
    }
    boolean sinceStart = next("alerts fired").isPresent();
    if (!sinceStart && next("alerts").filter(String::isEmpty).isEmpty()) {
      throw expected("$, run, series, alerts or alerts fired, or an option of the step above");
    }
    List<String> ignored = new ArrayList<>(all("? except"));
    boolean byName = next("? by name").isPresent();
    ignored.addAll(all("? except"));
    return new Probe.Alerts(sinceStart, byName, words(String.join(" ", ignored)));
  }

  private String continued(String first) {
    return all(">").stream().reduce(first, (text, line) -> text + "\n" + line);
  }

  private List<Filter> filters() {
    List<Filter> filters = new ArrayList<>();
    for (Optional<String> option = next("?"); option.isPresent(); option = next("?")) {
      String[] parts = (option.get() + " ").split(" ", 2);
      String argument = parts[1].strip();
      Filter filter =
          switch (parts[0]) {
            case "output" -> List::stream;
            case "sorted" -> output -> output.stream().sorted();
            case "fields" -> Filter.fields(words(argument));
            case "match" -> Filter.matches(Pattern.compile(argument));
            default ->
                throw new IllegalArgumentException("expected output, sorted, fields or match");
          };
      filters.add(output -> filter.select(output.stream().map(masks::apply).toList()));
    }
    return filters;
  }

  private static Set<String> words(String text) {
    return Set.copyOf(List.of(text.split(" +")));
  }

  private List<String> all(String keyword) {
    List<String> texts = new ArrayList<>();
    for (Optional<String> text = next(keyword); text.isPresent(); text = next(keyword)) {
      texts.add(text.get());
    }
    return texts;
  }

  /** Reads the next line if it starts with the keyword, and returns the rest of it. */
  private Optional<String> next(String keyword) {
    int index = nextContent();
    if (index == lines.size() || !(lines.get(index) + " ").startsWith(keyword + " ")) {
      return Optional.empty();
    }
    position = index + 1;
    return Optional.of(lines.get(index).substring(keyword.length()).replaceFirst("^ ", ""));
  }

  /** The index of the next line that is neither blank nor a comment. */
  private int nextContent() {
    int index = position;
    while (index < lines.size()
        && (lines.get(index).isBlank() || lines.get(index).startsWith("#"))) {
      index++;
    }
    return index;
  }

  private IllegalArgumentException expected(String what) {
    position = Math.min(nextContent() + 1, lines.size());
    return new IllegalArgumentException("expected " + what);
  }
}
