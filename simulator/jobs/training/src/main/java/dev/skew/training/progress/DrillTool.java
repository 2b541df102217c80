package dev.skew.training.progress;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.drill.ClaimReader;
import dev.skew.rehearse.drill.Hints;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.shell.ShellAnswer;
import java.time.Duration;
import java.util.Optional;

/** The shell commands of a live drill. */
public enum DrillTool implements Keyword {
  CLAIM("submit a diagnosis; claim alone lists the components to choose from"),
  STATUS_UPDATE(Remark.DESCRIPTION),
  HINT(Hints.DESCRIPTION),
  WAIT("skip ahead to the next page, the next reply or the end of the drill"),
  BRIEFING("show the briefing again"),
  FINISH("stop responding, skip to the end of the drill and get the score");

  /** The maximum time by which {@code wait} overshoots the notice that ends it. */
  public static final Duration WAIT_STEP = Duration.ofSeconds(2);

  private final String description;

  DrillTool(String description) {
    this.description = description;
  }

  public static Optional<DrillTool> named(String name) {
    return Keyword.find(values(), name);
  }

  public String description() {
    return description;
  }

  public String usage() {
    return switch (this) {
      case CLAIM -> ClaimReader.usage();
      case STATUS_UPDATE -> Remark.USAGE;
      default -> label();
    };
  }

  /** Whether a sandbox that is no drill lacks the command. These take no virtual time. */
  public boolean isDrillOnly() {
    return this != CLAIM && this != HINT && this != STATUS_UPDATE;
  }

  public boolean skipsAhead() {
    return this == WAIT || this == FINISH;
  }

  public ShellAnswer unexpectedArguments() {
    return ShellAnswer.failure(
        2, "%s: takes no arguments; use it to %s".formatted(label(), description));
  }

  /**
   * Limits {@code wait}, so that an extra call does not skip the whole drill. The first page can
   * take longer than any later notice.
   */
  public static Duration maxWait(int knownNotices) {
    return Duration.ofMinutes(knownNotices == 0 ? 10 : 3);
  }
}
