package dev.skew.incidents.source;

import dev.skew.runs.input.BadInputException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file with either its text or, for other encodings and gzip, its bytes. The name is only a label
 * for messages. The components are as a request gave them, so any can be missing.
 */
public record NamedFile(@Nullable String name, @Nullable String text, @Nullable String base64) {

  public static NamedFile of(String name, String text) {
    return new NamedFile(name, text, null);
  }

  public String label() {
    return Objects.requireNonNullElse(name, "");
  }

  /** Returns this file if its name is fit to be stored. */
  public NamedFile checked() {
    if (!IncidentContent.isValidName(label())) {
      throw new BadInputException("each file needs a name of 1 to 200 printable characters");
    }
    return this;
  }

  public byte[] bytes() {
    if ((text == null) == (base64 == null)) {
      throw new BadInputException(label() + ": give either text or base64");
    }
    try {
      return text == null
          ? Base64.getDecoder().decode(base64)
          : text.getBytes(StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new BadInputException(label() + ": invalid base64");
    }
  }

  public String decoded() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }
}
