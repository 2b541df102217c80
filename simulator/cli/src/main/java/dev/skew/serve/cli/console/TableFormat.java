package dev.skew.serve.cli.console;

import java.util.Locale;

/** The output formats of a result that has rows. */
public enum TableFormat {
  TEXT,
  JSON,
  CSV;

  /** The spelling in help and completion. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
