package dev.skew.serve.cli.query;

import java.util.Locale;

/** How the answer to a question of data is written. */
enum AnswerFormat {
  TEXT,
  JSON,
  CSV;

  /** As it is typed. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
