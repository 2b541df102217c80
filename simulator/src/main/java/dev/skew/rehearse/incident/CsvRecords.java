package dev.skew.rehearse.incident;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.kernel.text.CsvSource;
import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.kernel.text.Nodes;
import dev.skew.kernel.text.Problems;
import dev.skew.rehearse.incident.Fields.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads comma-separated values (RFC 4180) whose first record names the fields. */
final class CsvRecords {

  /** Replaces a carriage return without a line feed, which is data here, during parsing. */
  private static final String LONE_RETURN = "\uffff";

  private CsvRecords() {}

  static List<Fields> read(String text, Problems problems) {
    CsvSource source = CsvSource.parse(text.replaceAll("\r(?!\n)", LONE_RETURN));
    source
        .unterminated()
        .ifPresent(
            cell ->
                problems.add(
                    cell.line(), cell.column(), "", "unterminated quote; add the closing quote"));
    List<List<Cell>> rows = source.records();
    List<Fields> records = new ArrayList<>();
    List<String> names =
        rows.isEmpty() ? List.of() : rows.get(0).stream().map(CsvRecords::value).toList();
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
    for (List<Cell> values : rows.subList(1, rows.size())) {
      Cell first = values.get(0);
      if (values.size() == names.size()) {
        Map<String, Field> fields = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
          Cell cell = values.get(i);
          fields.put(
              names.get(i), new Field(cell.line(), cell.column(), TextNode.valueOf(value(cell))));
        }
        records.add(new Fields(first.line(), first.column(), fields));
      } else if (values.size() > 1 || !value(first).isEmpty()) {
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

  private static String value(Cell cell) {
    return cell.text().replace(LONE_RETURN, "\r").strip();
  }
}
