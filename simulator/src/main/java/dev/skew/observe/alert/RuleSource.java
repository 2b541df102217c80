package dev.skew.observe.alert;

/**
 * The text of a rule file.
 *
 * @param name as messages show it
 */
public record RuleSource(String name, String text) {}
