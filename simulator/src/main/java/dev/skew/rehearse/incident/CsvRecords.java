package dev.skew.rehearse.incident;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.kernel.text.Nodes;
import dev.skew.kernel.text.Problems;
import dev.skew.rehearse.incident.Fields.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads comma-separated values (RFC 4180) whose first record names the fields. */
final class CsvRecords {

  private final String text;
  private final Problems problems;
  private int position;
  private int line = 1;
  private int lineStart;

  private CsvRecords(String text, Problems problems) {
    this.text = text;
    this.problems = problems;
  }

  static List<Fields> read(String text, Problems problems) {
    CsvRecords reading = new CsvRecords(text, problems);
    List<Fields> records = new ArrayList<>();
    List<String> names =
        reading.record().stream().map(field -> field.value().asText().strip()).toList();
    if (!names.contains("datetime") && !names.contains("offset_s")) {
      problems.add(
          1,
          1,
          "",
          text.isEmpty()
              ? "is empty; a timeline needs rows with at least datetime and message"
              : "the header must include datetime or offset_s, got "
                  + Nodes.shorten(String.join(",", names)));
      return records;
    }
    while (reading.position < text.length()) {
      List<Field> values = reading.record();
      Field first = values.get(0);
      if (values.size() == names.size()) {
        Map<String, Field> fields = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
          fields.put(names.get(i), values.get(i));
        }
        records.add(new Fields(first.line(), first.column(), fields));
      } else if (values.size() > 1 || !first.value().asText().isBlank()) {
        problems.add(
            first.line(),
            first.column(),
            "",
            ("wrong number of fields: got %d, expected %d as in the header; quote fields "
                    + "that contain commas")
                .formatted(values.size(), names.size()));
      }
    }
    return records;
  }

  private List<Field> record() {
    List<Field> fields = new ArrayList<>();
    while (true) {
      int itsLine = line;
      int itsColumn = position - lineStart + 1;
      boolean isQuoted = position < text.length() && text.charAt(position) == '"';
      String value = isQuoted ? quoted() : plain();
      fields.add(new Field(itsLine, itsColumn, TextNode.valueOf(value)));
      if (position >= text.length()) {
        return fields;
      }
      if (text.charAt(position++) == '\n') {
        nextLine();
        return fields;
      }
    }
  }

  private void nextLine() {
    line++;
    lineStart = position;
  }

  private String plain() {
    int from = position;
    while (position < text.length() && ",\n".indexOf(text.charAt(position)) < 0) {
      position++;
    }
    return text.substring(from, position).strip();
  }

  private String quoted() {
    int openedLine = line;
    int openedColumn = position - lineStart + 1;
    StringBuilder value = new StringBuilder();
    position++;
    while (position < text.length()) {
      char next = text.charAt(position++);
      if (next == '\n') {
        nextLine();
      }
      if (next != '"') {
        value.append(next);
      } else if (position < text.length() && text.charAt(position) == '"') {
        value.append('"');
        position++;
      } else {
        return value.append(plain()).toString();
      }
    }
    problems.add(openedLine, openedColumn, "", "unterminated quote; add the closing quote");
    return value.toString();
  }
}
