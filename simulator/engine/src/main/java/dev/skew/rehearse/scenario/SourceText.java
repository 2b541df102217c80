package dev.skew.rehearse.scenario;

import dev.skew.observe.alert.RuleRedaction;

/** The text of an input file, with the name that messages show for it. */
public record SourceText(String name, String text) {
  /** A rule file for storing or sending, without credentials. */
  public static SourceText ofRules(String name, String text) {
    return new SourceText(name, RuleRedaction.apply(text));
  }
}
