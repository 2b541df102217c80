package dev.skew.serve.cli.drill;

import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.TableFormat;
import dev.skew.training.live.Training;
import dev.skew.training.readiness.Readiness;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code skew train} that print the skills of people. */
final class ReadinessOptions {

  @Option(
      names = "--readiness",
      description = "Show which skills each trainee has shown, and what to practice next.")
  private boolean isWanted;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "Format of --readiness: text (default), json or csv.")
  private @Nullable TableFormat format;

  boolean isWanted() {
    return isWanted;
  }

  void validate() {
    if (format != null && !isWanted) {
      throw new BadInputException("--format requires --readiness");
    }
  }

  /**
   * @param trainee null for everyone whom the user may see
   */
  void print(Training training, @Nullable String trainee, Console console) {
    Readiness report = training.readiness(trainee, Instant.now());
    switch (Objects.requireNonNullElse(format, TableFormat.TEXT)) {
      case TEXT ->
          console.print(
              ReadinessDocument.of(report, entry -> DebriefOption.wayTo(entry, training)));
      case JSON -> console.printJson(report::writeTo);
      case CSV -> console.out().print(report.csv());
    }
  }
}
