package dev.skew.alerts.report;

import java.util.ArrayList;
import java.util.List;

/** A part of a tuning report for text and HTML output: a table, then paragraphs, then YAML. */
public record TuneSection(
    String title,
    List<String> columns,
    List<List<String>> rows,
    List<String> paragraphs,
    List<String> code) {

  static TuneSection of(String title, String... columns) {
    return new TuneSection(
        title, List.of(columns), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  void row(String... cells) {
    rows.add(List.of(cells));
  }

  void addParagraph(String paragraph) {
    paragraphs.add(paragraph);
  }

  boolean hasContent() {
    return !rows.isEmpty() || !paragraphs.isEmpty() || !code.isEmpty();
  }
}
