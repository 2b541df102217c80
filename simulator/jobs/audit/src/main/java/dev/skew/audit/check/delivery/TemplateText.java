package dev.skew.audit.check.delivery;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * A template as the repository has it: a file, or a value inside one.
 *
 * @param id the path by which a mount refers to it
 * @param lines gives the place of a line of the text, counted from 1
 */
record TemplateText(String id, String text, IntFunction<Origin> lines) {
  /** Words that a deployment tool, which can have the same braces, has no use for. */
  private static final Pattern OF_NOTIFICATION =
      Pattern.compile(
          "\\$(labels|value|externalLabels)\\b|^\\{\\{-?\\s*+(define|block|template|else|end)\\b"
              + "|(?i:(?<!\\w)(\\$\\w*+)?\\.((Common|Group)?(Labels?|Annotations?)|Alerts?|Status|Receiver"
              + "|(External|Generator)URL|(Starts|Ends)At|Fingerprint|Value)\\b)");

  /** A tool replaces these before Alertmanager reads the action. */
  private static final Pattern OF_DEPLOYMENT =
      Pattern.compile(
          "\\$\\$|\\.(Values|Env|Release|Chart|Files)\\.|^\\{\\{-?\\s*+[`\"'][^}]*\\{\\{");

  static TemplateText ofFile(String name, String text) {
    return new TemplateText(name, text, line -> Origin.stated(name, line));
  }

  /** Only a literal block has the same lines as the file around it. */
  static TemplateText ofValue(String id, ConfigFile value) {
    boolean keepsLines = value.root().source().startsWith("|");
    return new TemplateText(
        id,
        value.text(),
        line -> value.lines().apply(value.root().line() + (keepsLines ? line : 0)));
  }

  Origin origin() {
    return lines.apply(1);
  }

  Origin originAt(int offset) {
    return lines.apply(
        (int) Math.max(1, text.substring(0, Math.min(offset + 1, text.length())).lines().count()));
  }

  /** Whether the action at a position is evidently meant for Alertmanager as it is written. */
  boolean isFinalAt(int offset) {
    int start = Math.max(0, text.lastIndexOf("{{", offset));
    int end = text.indexOf("}}", start);
    String action = text.substring(start, end < 0 ? text.length() : end);
    return OF_NOTIFICATION.matcher(action).find()
        && !OF_DEPLOYMENT.matcher(action).find()
        && !Placeholders.hasVariables(action);
  }
}
