package dev.skew.runs.job;

import dev.skew.runs.input.BadInputException;
import org.jspecify.annotations.Nullable;

/** How the author of a request writes options, so that an error names them in the same way. */
public enum OptionStyle {
  /** Names an option as on the command line: {@code --faults}. */
  FLAGS,
  /** Names an option as in a JSON body: {@code faults}. */
  FIELDS;

  public String prefix() {
    return this == FLAGS ? "--" : "";
  }

  public String name(String option) {
    return prefix() + option;
  }

  /** Names an option whose flag is spelled differently from its field. */
  public String name(String flag, String field) {
    return name(this == FLAGS ? flag : field);
  }

  public BadInputException invalid(String option, @Nullable String problem) {
    return new BadInputException(name(option) + ": " + problem);
  }
}
