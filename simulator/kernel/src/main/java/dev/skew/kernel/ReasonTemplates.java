package dev.skew.kernel;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Function;

/** Fills in message templates, both the current ones and those frozen with model 1. */
final class ReasonTemplates {

  private static final Properties RELEASED = load("/models/1/reasons.properties");

  private ReasonTemplates() {}

  static Reason fill(ReasonCode code, Object[] arguments) {
    // Model 1 has no wording for a later message, and hashes its code.
    String released = RELEASED.getProperty(code.name(), code.name());
    return new Reason(
        code.name(),
        fill(code.template(), arguments, Reason::text),
        fill(released, arguments, Reason::releasedText),
        code.isUnsupported());
  }

  /** Not {@code MessageFormat}, whose numbers depend on the locale. */
  private static String fill(
      String template, Object[] arguments, Function<Reason, String> wording) {
    StringBuilder text = new StringBuilder();
    int from = 0;
    for (int at = template.indexOf('{'); at >= 0; at = template.indexOf('{', from)) {
      Object argument = arguments[template.charAt(at + 1) - '0'];
      text.append(template, from, at);
      text.append(argument instanceof Reason nested ? wording.apply(nested) : argument);
      from = at + "{0}".length();
    }
    return text.append(template, from, template.length()).toString();
  }

  private static Properties load(String resource) {
    try (InputStream in =
        Objects.requireNonNull(ReasonTemplates.class.getResourceAsStream(resource), resource)) {
      Properties templates = new Properties();
      templates.load(in);
      return templates;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
