package dev.skew.serve.cli.alert;

import dev.skew.alerts.report.TuneFormat;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code tune} that choose what it prints and writes. */
final class TuneOutputs {
  @Option(
      names = {"-v", "--verbose", "--details"},
      description =
          "Print everything to do, and the evidence: all faults, verdicts and statistics.")
  private boolean isDetailed;

  @Option(
      names = "--write",
      paramLabel = "PATH",
      description =
          "Write a copy of the rules with the recommendations applied: a file, or a directory for several files.")
  private @Nullable Path outputPath;

  @Option(
      names = "--report",
      paramLabel = "FILE.html",
      description = "Also write an HTML report with charts.")
  private @Nullable Path reportFile;

  @Option(
      names = "--export",
      paramLabel = "DIR",
      description =
          "Export the first miss of each fault and the first false positive as promtool"
              + " rule tests and OpenMetrics files. With history, also export tests of each rule.")
  private @Nullable Path export;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "text",
      description =
          "Output format: text, json, html, junit or markdown (default: ${DEFAULT-VALUE}).")
  private TuneFormat format = TuneFormat.TEXT;

  /** The targets of {@code --write} and {@code --export}, once they are checked. */
  record Targets(Optional<RuleOutput> rules, Optional<TuneExport> export) {}

  TuneFormat format() {
    return format;
  }

  boolean isDetailed() {
    return isDetailed;
  }

  boolean hasHtmlReport() {
    return reportFile != null;
  }

  boolean writesRules() {
    return outputPath != null;
  }

  Optional<Path> rulePath() {
    return Optional.ofNullable(outputPath);
  }

  Optional<Path> exportPath() {
    return Optional.ofNullable(export);
  }

  /** Whether only the text report is requested. */
  boolean isDefault() {
    return format == TuneFormat.TEXT && outputPath == null && reportFile == null && export == null;
  }

  void validate() {
    requireParentDirectory("--write", outputPath);
    requireParentDirectory("--report", reportFile);
  }

  /** Called before the runs, so that a bad path fails fast. */
  private static void requireParentDirectory(String option, @Nullable Path file) {
    Path directory = file == null ? null : file.toAbsolutePath().normalize().getParent();
    if (file != null && (directory == null || !Files.isDirectory(directory))) {
      throw new BadInputException(option + " " + file + ": directory does not exist");
    }
  }

  Targets prepare(RuleFiles rules) {
    return new Targets(
        rulePath().map(path -> RuleOutput.of(rules, path)), exportPath().map(TuneExport::into));
  }

  /** Prints the report, writes its page, and says which files a partial one leaves out. */
  void report(FinishedTuning tuning, Console console) {
    tuning.print();
    writePage(tuning);
    if (tuning.outcome().partial()) {
      rulePath().ifPresent(path -> warnOfOmission("--write", path, console));
      exportPath().ifPresent(path -> warnOfOmission("--export", path, console));
    }
  }

  void writePage(FinishedTuning tuning) {
    if (reportFile != null) {
      OutputFile.replace(reportFile, tuning.html());
    }
  }

  private static void warnOfOmission(String option, Path path, Console console) {
    console.warn(
        "%s: nothing is written to %s, because the map is partial; run the command again and let it finish"
            .formatted(option, path));
  }
}
