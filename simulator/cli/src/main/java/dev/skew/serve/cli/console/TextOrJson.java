package dev.skew.serve.cli.console;

import picocli.CommandLine.Option;

/** The {@code --format} option of commands that print text or JSON. */
public final class TextOrJson {

  private enum Format {
    TEXT,
    JSON
  }

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: text or json (default: ${DEFAULT-VALUE}).")
  private Format format = Format.TEXT;

  public boolean isJson() {
    return format == Format.JSON;
  }
}
