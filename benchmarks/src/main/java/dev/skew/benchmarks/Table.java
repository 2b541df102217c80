package dev.skew.benchmarks;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.scenario.Model;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Benchmark results in insertion order, printed as Markdown and saved as JSON lines. */
final class Table {

  private static final Path RESULTS = Path.of("benchmarks/target/results");
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * One result.
   *
   * @param value the plotted value; null for text only
   * @param text the formatted value, with its unit
   */
  record Cell(String row, String column, @Nullable Double value, String text) {}

  private final List<Cell> cells = new ArrayList<>();

  static Table read(Path file) throws IOException {
    Table table = new Table();
    try (MappingIterator<Cell> lines = JSON.readerFor(Cell.class).readValues(file.toFile())) {
      lines.forEachRemaining(table.cells::add);
    }
    return table;
  }

  /** Adds a value that is also plotted. */
  void put(String row, String column, double value, String format) {
    cells.add(new Cell(row, column, value, String.format(Locale.ROOT, format, value)));
  }

  /** Adds text that is not plotted, such as a ratio. */
  void putText(String row, String column, String format, Object... values) {
    cells.add(new Cell(row, column, null, String.format(Locale.ROOT, format, values)));
  }

  List<Cell> cells() {
    return List.copyOf(cells);
  }

  /** Prints the table and saves it for the report; paths are relative to the checkout. */
  void publish(String name, int rounds) throws IOException {
    System.out.println("\n" + markdown());
    save(RESULTS, name, rounds);
  }

  /** Saves the cells in {@code NAME.jsonl}, and how they were measured in {@code NAME.origin}. */
  void save(Path directory, String name, int rounds) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Cell cell : cells) {
      lines.add(JSON.writeValueAsString(cell));
    }
    Files.createDirectories(directory);
    Files.write(directory.resolve(name + ".jsonl"), lines);
    Files.writeString(
        directory.resolve(name + ".origin"),
        "Measured %s at commit %s with model %s, on %s."
            .formatted(
                rounds == 1 ? "once" : "in " + rounds + " rounds",
                commit(),
                Model.DEFAULT.number(),
                machine()));
  }

  private static String commit() {
    String hash = git("rev-parse", "--short=8", "HEAD");
    String changes = git("status", "--porcelain", "--untracked-files=no", ":!*.md", ":!*.svg");
    return (hash.isEmpty() ? "unknown" : hash) + (changes.isEmpty() ? "" : " (modified)");
  }

  private static String git(String... arguments) {
    try {
      Process git =
          new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
              .start();
      return new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException gitIsMissing) {
      return "";
    }
  }

  private static String machine() throws IOException {
    return String.format(
        Locale.ROOT,
        "%d cores (%s), %s, Java %s",
        Runtime.getRuntime().availableProcessors(),
        cpuModel(),
        System.getProperty("os.name"),
        System.getProperty("java.version"));
  }

  private static String cpuModel() throws IOException {
    Path file = Path.of("/proc/cpuinfo");
    List<String> lines = Files.isReadable(file) ? Files.readAllLines(file) : List.of();
    return lines.stream()
        .filter(line -> line.startsWith("model name"))
        .map(line -> line.replaceFirst(".*: *", ""))
        .findFirst()
        .orElse(System.getProperty("os.arch"));
  }

  /** Formats the table with padded columns, so that it is readable as plain text. */
  String markdown() {
    List<String> rows = cells.stream().map(Cell::row).distinct().toList();
    List<List<String>> columns = new ArrayList<>();
    columns.add(column("", "---", rows));
    for (String name : cells.stream().map(Cell::column).distinct().toList()) {
      columns.add(column(name, "--:", rows.stream().map(row -> text(row, name)).toList()));
    }
    return IntStream.range(0, rows.size() + 2)
        .mapToObj(i -> columns.stream().map(column -> column.get(i)))
        .map(line -> line.collect(Collectors.joining(" | ", "| ", " |\n")))
        .collect(Collectors.joining());
  }

  String text(String row, String column) {
    return cells.stream()
        .filter(cell -> cell.row().equals(row) && cell.column().equals(column))
        .map(Cell::text)
        .findFirst()
        .orElse("");
  }

  private static List<String> column(String heading, String rule, List<String> texts) {
    List<String> all = Stream.concat(Stream.of(heading, rule), texts.stream()).toList();
    int width = all.stream().mapToInt(String::length).max().orElse(0);
    return all.stream().map(text -> text + " ".repeat(width - text.length())).toList();
  }
}
