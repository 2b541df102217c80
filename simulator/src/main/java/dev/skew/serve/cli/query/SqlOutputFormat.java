package dev.skew.serve.cli.query;

import java.util.Locale;

/** The output format of a SQL result. */
enum SqlOutputFormat {
  TEXT,
  JSON,
  CSV;

  /** The spelling used on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
