package dev.skew.serve.cli.console;

import dev.skew.project.FilesUsed;
import dev.skew.runs.result.JunitResults;
import dev.skew.runs.result.ResultWriter;
import java.util.Locale;

/** The output formats of run results. */
public enum OutputFormat {
  TEXT,
  JSON,
  JUNIT;

  public ResultWriter results(Console console, String replayCommand, FilesUsed files) {
    return switch (this) {
      case TEXT -> new TextResults(console, replayCommand, files);
      case JSON -> new JsonResults(console.out(), replayCommand, files);
      case JUNIT -> new JunitResults(console.out());
    };
  }

  /** The option value. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
