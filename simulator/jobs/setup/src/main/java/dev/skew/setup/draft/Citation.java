package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.init.SourceLine;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What follows the {@code #} of a correction: where the user found it, and why it holds.
 *
 * @param reason one line; may be empty
 */
public record Citation(Optional<SourceLine> source, String reason) {
  static final int MAX_LENGTH = 300;
  private static final Pattern FORM =
      Pattern.compile("(\\S+?):([1-9]\\d{0,6})(?:[-:]\\d+)?[,:]?(?: (.*))?");

  /** A text that does not start with {@code FILE:LINE} is only a reason. */
  static Citation parse(String comment) {
    String text = YamlWriter.oneLine(comment.strip(), MAX_LENGTH);
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? new Citation(
            Optional.of(new SourceLine(parts.group(1), Integer.parseInt(parts.group(2)))),
            Objects.requireNonNullElse(parts.group(3), ""))
        : new Citation(Optional.empty(), text);
  }

  public boolean isEmpty() {
    return source.isEmpty() && reason.isEmpty();
  }

  public String text() {
    return (source.map(SourceLine::text).orElse("") + " " + reason).strip();
  }
}
