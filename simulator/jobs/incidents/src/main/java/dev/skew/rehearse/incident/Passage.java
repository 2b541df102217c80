package dev.skew.rehearse.incident;

/**
 * A title, paragraph, list item or table row of an incident's document that is not a row of its
 * timeline.
 *
 * @param line the line number, from 1
 * @param section the nearest heading or label above it, such as {@code Impact}; empty if none
 * @param text the text, without markup
 */
public record Passage(String file, int line, String section, String text) {}
