package dev.skew.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Puts the tables that were kept, and plots of them, into the README. */
public final class ReportMain {

  /** Two comments with the name of a table, and what lies between them. */
  private static final Pattern PLACE = Pattern.compile("(?s)(<!-- (\\w+) -->\n).*?(<!-- end -->)");

  private static final Map<String, Function<Table, String>> PLOTS =
      Map.of(
          "hops",
          table ->
              DotPlot.draw(
                  table,
                  "Time per message hop, by pending messages",
                  "CPU time per hop, ns (logarithmic)",
                  Scale::logarithmic,
                  name -> name.contains("Skew")),
          "runs",
          table ->
              DotPlot.draw(
                  table,
                  "Simulation speed of full runs",
                  "virtual seconds per CPU second (logarithmic)",
                  Scale::logarithmic,
                  "virtual : real"::equals),
          "nodes",
          table ->
              DotPlot.draw(
                  table,
                  "Time per trace event, by cluster size",
                  "CPU time per trace event, µs",
                  Scale::fromZero,
                  "per trace event"::equals),
          "queries",
          table ->
              DotPlot.draw(
                  table,
                  "Range queries over one day: Skew and Prometheus",
                  "query time, ms (logarithmic)",
                  Scale::logarithmic,
                  "Skew"::equals));

  private final Path folder;
  private final Path results;

  /**
   * @param folder with the README, and {@code target/results}
   */
  ReportMain(Path folder) {
    this.folder = folder;
    this.results = folder.resolve("target/results");
  }

  /** Writes, from the root of the sources. */
  public static void main(String[] arguments) throws IOException {
    ReportMain report = new ReportMain(Path.of("benchmarks"));
    if (Files.exists(report.results)) {
      report.write();
    } else {
      System.err.println("Nothing has been measured yet: see benchmarks/run help.");
    }
  }

  void write() throws IOException {
    Path readme = folder.resolve("README.md");
    String text = Files.readString(readme);
    StringBuilder written = new StringBuilder();
    Matcher place = PLACE.matcher(text);
    while (place.find()) {
      String content = place.group(2).equals("machine") ? machine() : results(place.group(2));
      place.appendReplacement(
          written, Matcher.quoteReplacement(place.group(1) + content + place.group(3)));
    }
    Files.writeString(readme, place.appendTail(written));
  }

  private String results(String name) throws IOException {
    Path file = results.resolve(name + ".jsonl");
    Path plot = folder.resolve("plots").resolve(name + ".svg");
    Files.deleteIfExists(plot);
    if (!Files.exists(file)) {
      return "Not measured in the last run.\n";
    }
    Table table = Table.read(file);
    Function<Table, String> drawing = PLOTS.get(name);
    if (drawing == null || table.cells().stream().allMatch(cell -> cell.value() == null)) {
      return table.markdown();
    }
    Files.createDirectories(plot.getParent());
    Files.writeString(plot, drawing.apply(table));
    return "%s\n![Plot of the table above](plots/%s.svg)\n".formatted(table.markdown(), name);
  }

  /** When it was measured and on what; two days if the results are of more than one. */
  private String machine() throws IOException {
    TreeSet<LocalDate> days = new TreeSet<>();
    try (Stream<Path> files = Files.list(results)) {
      for (Path file : files.toList()) {
        Instant written = Files.getLastModifiedTime(file).toInstant();
        days.add(written.atZone(ZoneOffset.UTC).toLocalDate());
      }
    }
    return String.format(
        Locale.ROOT,
        "Measured on %s with %d cores (%s), %s, %s %s.%n",
        days.first().equals(days.last()) ? days.first() : days.first() + " to " + days.last(),
        Runtime.getRuntime().availableProcessors(),
        processor(),
        System.getProperty("os.name"),
        System.getProperty("java.vm.name"),
        System.getProperty("java.version"));
  }

  private static String processor() throws IOException {
    Path file = Path.of("/proc/cpuinfo");
    List<String> lines = Files.isReadable(file) ? Files.readAllLines(file) : List.of();
    return lines.stream()
        .filter(line -> line.startsWith("model name"))
        .map(line -> line.replaceFirst(".*: *", ""))
        .findFirst()
        .orElse(System.getProperty("os.arch"));
  }
}
