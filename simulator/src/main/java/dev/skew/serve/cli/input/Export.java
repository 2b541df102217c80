package dev.skew.serve.cli.input;

import dev.skew.observe.exposition.OpenMetricsDump;
import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.observe.table.SampleTable;
import dev.skew.observe.table.Table;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.serve.cli.console.BadInputException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A form in which the telemetry of a run is written.
 *
 * @param file where to; otherwise into the working folder, named after scenario and seed
 */
public record Export(Form form, Optional<Path> file) {

  /** One file for a whole run may take as much as there is. */
  private static final SqlLimits LIMITS = new SqlLimits(1, 3600, 4096);

  private static final String ALL_SAMPLES =
      """
      SELECT metric, CAST(CAST(labels AS JSON) AS MAP(VARCHAR, VARCHAR)) AS labels,
        "timestamp", value
      FROM samples\
      """;

  /** What reads it. */
  public enum Form {
    OPENMETRICS(".om"),
    PROMTOOL(".tests.yml"),
    PARQUET(".parquet");

    private final String ending;

    Form(String ending) {
      this.ending = ending;
    }

    /** For a run of this name. */
    public String fileName(String name) {
      return name + ending;
    }

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Writes it and returns the file.
   *
   * @param name of the run, for people and for a file that has none
   */
  public Path write(Monitoring monitoring, RuleFiles rules, String name) throws BadInputException {
    Path target = target(name);
    try {
      switch (form) {
        case OPENMETRICS -> writeDump(monitoring.series(), target);
        case PROMTOOL ->
            rules.writeTest(
                monitoring.scrapedRun(name), target, monitoring.builtInQueries()::adapt);
        case PARQUET -> writeTable(monitoring.series(), target);
      }
    } catch (IOException e) {
      throw new BadInputException(target + ": cannot be written: " + InputFiles.reason(target, e));
    }
    return target;
  }

  private Path target(String name) {
    return file.orElse(Path.of(form.fileName(name)));
  }

  /** Before the run, so that a bad path costs nothing. */
  void requireFolder() throws BadInputException {
    Path folder = target("run").toAbsolutePath().getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      throw new BadInputException(
          target("run") + ": cannot be written: its directory does not exist");
    }
  }

  private static void writeDump(TimeSeriesStore series, Path target) throws IOException {
    try (Writer out = Files.newBufferedWriter(target)) {
      OpenMetricsDump.write(series, out);
    }
  }

  private static void writeTable(TimeSeriesStore series, Path target) throws BadInputException {
    List<Table> tables = List.of(new SampleTable(series));
    SqlDatabase database = new SqlDatabase(tables, 0, LIMITS, Optional.of(target));
    try {
      database.export(ALL_SAMPLES, List.of());
    } catch (SqlQueryException e) {
      throw new BadInputException(target + ": cannot be written: " + e.getMessage());
    }
  }

  /** Reads {@code openmetrics} or {@code openmetrics=telemetry.om}. */
  static final class Converter implements ITypeConverter<Export> {

    @Override
    public Export convert(String text) {
      int equals = text.indexOf('=');
      String word = equals < 0 ? text : text.substring(0, equals);
      Form form =
          Arrays.stream(Form.values())
              .filter(each -> each.word().equals(word))
              .findFirst()
              .orElseThrow(() -> wrong(text));
      if (equals < 0) {
        return new Export(form, Optional.empty());
      }
      if (equals == text.length() - 1) {
        throw wrong(text);
      }
      return new Export(form, Optional.of(Path.of(text.substring(equals + 1))));
    }

    private static TypeConversionException wrong(String text) {
      String words = Arrays.stream(Form.values()).map(Form::word).collect(Collectors.joining(", "));
      return new TypeConversionException(
          "unknown format '" + text + "'; expected one of " + words + ", optionally with =FILE");
    }
  }
}
