package dev.skew.serve.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.result.SqlJson;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.TableFormat;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.serve.cli.input.Export;
import dev.skew.serve.cli.input.InputRun;
import dev.skew.serve.cli.input.RunSelection;
import dev.skew.serve.cli.server.RemoteOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a SQL query against the operational tables of a run. */
@Command(
    name = "sql",
    description = {
      "Query the logs and operational tables of a run with SQL.",
      "",
      "Runs the scenario or recording to its end, or to --at; now() returns that time. SHOW"
          + " TABLES lists the tables, DESCRIBE lists a table's columns, and SHOW REPLICA STATUS"
          + " lists the replicas."
    })
@Example(
    purpose = "List the tables",
    line = "skew sql 'SHOW TABLES' --scenario truth-crisis --at 20s")
@OptionGroup(
    title = "Everyday options",
    names = "--scenario --recording --at --value --export --format")
@OptionGroup(title = "Simulation", names = "--seed --model")
public final class SqlCommand extends CliCommand {

  private static final String STANDARD_INPUT = "-";

  @Parameters(
      paramLabel = "QUERY",
      arity = "0..1",
      description = "SQL query; read from standard input if omitted or -.")
  private String query = STANDARD_INPUT;

  @Mixin private RunSelection run = new RunSelection();

  @Mixin private RemoteOptions remote = new RemoteOptions();

  @Option(
      names = "--value",
      paramLabel = "VALUE",
      description = "Value for a ? placeholder; repeat for each placeholder, in order.")
  private List<String> values = List.of();

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "Output format: text, json or csv (default: ${DEFAULT-VALUE}).")
  private TableFormat format = TableFormat.TEXT;

  @Option(
      names = "--export",
      paramLabel = "FILE",
      description = "Write the full result to a .parquet or .csv file instead of printing it.")
  private @Nullable Path export;

  @Override
  public Integer call() throws IOException, SqlQueryException {
    checkExport();
    String sql = readQuery();
    if (remote.isSpecified()) {
      return queryServer(sql);
    }
    InputRun input = run.open(services, console);

    SiteRecorder recorder = new SiteRecorder(input.request().scenario());
    RunSelection.observe(input, recorder, services, console);
    boolean diverged = input.reportDivergence(services, console);

    execute(recorder, sql);
    return diverged ? ExitCode.FAILED : ExitCode.MET;
  }

  private Integer queryServer(String sql) {
    if (run.isSpecified() || export != null) {
      throw new BadInputException(
          (run.isSpecified() ? "--scenario or --recording" : "--export")
              + " cannot be combined with --server");
    }
    run.requireNoModel();
    JsonNode response = remote.open(console).post("/sql", Map.of("query", sql, "values", values));
    new SqlResultPrinter(console).write(SqlJson.read(response), format);
    return ExitCode.MET;
  }

  /** Called before the run, so that a bad path fails early. */
  private void checkExport() {
    if (export == null) {
      return;
    }
    if (!export.toString().matches(".*\\.(parquet|csv)")) {
      throw new BadInputException("--export must end in .parquet or .csv, got " + export);
    }
    OutputFile.requireWritable(export);
  }

  private void execute(SiteRecorder site, String sql) throws SqlQueryException {
    if (export == null) {
      SqlDatabase database =
          new SqlDatabase(site.tables(), site.nowNanos(), SqlLimits.STANDARD, Optional.empty());
      new SqlResultPrinter(console).write(database.execute(sql, values), format);
    } else {
      long rows =
          Export.writeQuery(
              site.tables(), site.nowNanos(), SqlLimits.STANDARD, sql, values, export);
      console.println(Sentences.count(rows, "row") + " written to " + export);
    }
  }

  private String readQuery() throws IOException {
    String text =
        query.equals(STANDARD_INPUT)
            ? new String(console.in().readNBytes(InputFiles.MAX_TEXT_BYTES), StandardCharsets.UTF_8)
            : query;
    if (text.isBlank()) {
      throw new BadInputException("the query is empty; try SHOW TABLES");
    }
    return text;
  }
}
