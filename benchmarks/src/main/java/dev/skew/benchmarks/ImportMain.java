package dev.skew.benchmarks;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures how {@code skew import} scales with its input, and how fast it rejects oversized input.
 */
public final class ImportMain {

  private static final int FEW = 10_000;
  private static final int MANY = 100_000;
  private static final int TOO_MANY = 500_001;
  private static final int BAD_INPUT = 2;
  private static final Instant START = Instant.parse("2024-03-05T00:00:00Z");

  private static final List<String> MESSAGES =
      List.of(
          "etcd-1 crashed and the on-call engineer is paged",
          "We suspect packet loss between the racks",
          "Customers report slow checkouts in Europe",
          "Restarted etcd-1",
          "The status page is updated");

  private record Format(String name, String extension, String header, String row) {}

  private static final List<Format> FORMATS =
      List.of(
          new Format("CSV", "csv", "datetime,message\n", "%s,%s\n"),
          new Format("Markdown", "md", "# Timeline\n\n", "- **%s** %s\n"),
          new Format("JSONL", "jsonl", "", "{\"datetime\": \"%s\", \"message\": \"%s\"}\n"));

  private final String launcher;
  private final Path directory;

  private ImportMain(String launcher, Path directory) {
    this.launcher = launcher;
    this.directory = directory;
  }

  /** Run from the root of the checkout. The optional argument is another launcher. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createDirectories(Path.of("benchmarks/target/import"));
    Rounds.publish(
        "import",
        new ImportMain(arguments.length == 0 ? "./skew" : arguments[0], directory)::measure);
  }

  private Table measure() throws IOException, InterruptedException {
    Table table = new Table();
    String draft = directory.resolve("draft.yaml").toString();
    for (Format format : FORMATS) {
      compare(table, format.name(), format);
      compare(table, format.name() + ", `--write`", format, "--write", draft, "--force");
      table.putText(format.name(), "refusal", "%.1f s", seconds(file(format, TOO_MANY), BAD_INPUT));
    }
    Path large = directory.resolve("large.csv");
    try (RandomAccessFile sparse = new RandomAccessFile(large.toFile(), "rw")) {
      sparse.setLength(1L << 30);
    }
    table.putText("1 GiB file", "refusal", "%.1f s", seconds(large, BAD_INPUT));
    Files.delete(large);
    return table;
  }

  private void compare(Table table, String row, Format format, String... options)
      throws IOException, InterruptedException {
    double few = seconds(file(format, FEW), 0, options);
    double many = seconds(file(format, MANY), 0, options);
    table.putText(row, "10,000 rows", "%.1f s", few);
    table.putText(row, "100,000 rows", "%.1f s", many);
    table.putText(row, "ratio", "%.1f", many / few);
  }

  private Path file(Format format, int rows) throws IOException {
    String text =
        IntStream.range(0, rows)
            .mapToObj(
                row ->
                    format
                        .row()
                        .formatted(START.plusSeconds(row), MESSAGES.get(row % MESSAGES.size())))
            .collect(Collectors.joining("", format.header(), ""));
    return Files.writeString(directory.resolve("timeline." + format.extension()), text);
  }

  private double seconds(Path file, int exitCode, String... options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(launcher, "import", file.toString()));
    command.addAll(List.of(options));
    Path errors = directory.resolve("errors");
    long startNanos = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(errors.toFile())
            .start();
    if (process.waitFor() != exitCode) {
      throw new IOException(command + " failed: " + Files.readString(errors));
    }
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
