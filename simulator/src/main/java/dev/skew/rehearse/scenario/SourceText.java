package dev.skew.rehearse.scenario;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text of an input file, with the name that messages show for it. */
public record SourceText(String name, String text) {
  private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^(?=---\\s)");
  private static final Pattern SECRET = Pattern.compile("(?m)^kind: *[\"']?Secret\\b");
  private static final Pattern RULE_KEY = Pattern.compile("\\b(?:groups|expr)\\b");

  /**
   * A rule file for storing or sending. Rendered Helm output can hold credentials, so Secrets and
   * other documents without rules are blanked. Line numbers stay.
   */
  public static SourceText ofRules(String name, String text) {
    List<String> documents = DOCUMENT_START.splitAsStream(text).toList();
    if (documents.size() < 2) {
      return new SourceText(name, text);
    }
    return new SourceText(
        name,
        documents.stream()
            .map(
                each ->
                    RULE_KEY.matcher(each).find() && !SECRET.matcher(each).find()
                        ? each
                        : each.replaceAll("[^\n]", ""))
            .collect(Collectors.joining()));
  }
}
