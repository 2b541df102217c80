package dev.skew.observe.alert;

/**
 * The text of a rule file.
 *
 * @param name the file name for messages
 */
public record RuleSource(String name, String text) {}
