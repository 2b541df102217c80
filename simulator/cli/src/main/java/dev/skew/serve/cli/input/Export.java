package dev.skew.serve.cli.input;

import dev.skew.kernel.text.Keyword;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.exposition.OpenMetricsDump;
import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.observe.table.SampleTable;
import dev.skew.observe.table.Table;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.TypeConversionException;

/**
 * A request to export the telemetry of a run.
 *
 * @param file the destination; by default, a file in the working directory named after the scenario
 *     and seed
 */
public record Export(Format format, Optional<Path> file) {

  /** Generous limits, because one query exports the whole run. */
  private static final SqlLimits LIMITS = new SqlLimits(1, 3600, 4096);

  private static final String ALL_SAMPLES =
      """
      SELECT metric, CAST(CAST(labels AS JSON) AS MAP(VARCHAR, VARCHAR)) AS labels,
        "timestamp", value
      FROM samples\
      """;

  public enum Format implements Keyword {
    OPENMETRICS(".om"),
    PROMTOOL(".tests.yml"),
    PARQUET(".parquet");

    private final String extension;

    Format(String extension) {
      this.extension = extension;
    }

    public String fileName(String name) {
      return name + extension;
    }
  }

  /**
   * Writes the export and returns its path.
   *
   * @param name the run's name, used in descriptions and in the default file name
   */
  public Path write(Monitoring monitoring, RuleFiles rules, String name) {
    Path target = target(name);
    switch (format) {
      case OPENMETRICS ->
          OutputFile.replace(target, out -> OpenMetricsDump.write(monitoring.series(), out));
      case PROMTOOL ->
          rules.writeTest(monitoring.scrapedRun(name), target, monitoring.builtInQueries()::adapt);
      case PARQUET -> writeParquet(monitoring.series(), target);
    }

    return target;
  }

  private Path target(String name) {
    return file.orElse(Path.of(format.fileName(name)));
  }

  /** Called before the run, so that a bad path fails early. */
  void requireWritable() {
    OutputFile.requireWritable(target("run"));
  }

  private static void writeParquet(TimeSeriesStore series, Path target) {
    List<Table> tables = List.of(new SampleTable(series.withoutHistory()));
    try {
      writeQuery(tables, 0, LIMITS, ALL_SAMPLES, List.of(), target);
    } catch (SqlQueryException e) {
      throw new BadInputException(target + ": cannot be written: " + e.getMessage());
    }
  }

  /** Replaces a CSV or Parquet file with the result of a query, and returns its number of rows. */
  public static long writeQuery(
      List<Table> tables,
      long nowNanos,
      SqlLimits limits,
      String sql,
      List<String> values,
      Path target)
      throws SqlQueryException {
    String extension = target.toString().endsWith(".csv") ? ".csv" : "";
    try (OutputFile output = OutputFile.named(target, extension)) {
      long rows =
          new SqlDatabase(tables, nowNanos, limits, Optional.of(output.path())).export(sql, values);
      output.commit();
      return rows;
    }
  }

  /** Reads {@code openmetrics} or {@code openmetrics=telemetry.om}. */
  public static Export parse(String text) {
    String[] parts = text.split("=", 2);
    List<String> labels = Arrays.stream(Format.values()).map(Format::label).toList();
    if (!labels.contains(parts[0]) || (parts.length == 2 && parts[1].isEmpty())) {
      throw new TypeConversionException(
          "unknown format '%s'; expected one of %s, optionally with =FILE"
              .formatted(text, String.join(", ", labels)));
    }
    return new Export(
        Format.values()[labels.indexOf(parts[0])],
        parts.length == 1 ? Optional.empty() : Optional.of(Path.of(parts[1])));
  }
}
