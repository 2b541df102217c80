package dev.skew.runs.report;

import dev.skew.runs.document.Block;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * The sections of a {@link RunStory} as plain text, for a reader that has its own layout.
 *
 * @param headline the worst that users lost, in one sentence
 */
public record RunAccount(Headline headline, Part losses, Part events, Part pages) {

  /**
   * The result for users.
   *
   * @param isHarm false if the run shows no harm, which includes a run without requests
   */
  public record Headline(String text, boolean isHarm) {}

  /** A time or a period, and what applies to it. */
  public record Row(String label, String text) {}

  /** A section: its rows, and the sentences beside them. */
  public record Part(String title, List<Row> rows, List<String> notes) {

    public Part {
      rows = List.copyOf(rows);
      notes = List.copyOf(notes);
    }

    /** A story's sections have only paragraphs, and tables of two columns. */
    static Part of(Section section) {
      List<Row> rows = new ArrayList<>();
      List<String> notes = new ArrayList<>();
      for (Block block : section.blocks()) {
        if (block instanceof Table table) {
          table.rows().stream().map(Part::rowOf).forEach(rows::add);
        } else if (block instanceof Paragraph paragraph) {
          notes.add(paragraph.text().plain());
        } else {
          throw new IllegalArgumentException("a story has no block such as " + block);
        }
      }
      return new Part(section.title(), rows, notes);
    }

    private static Row rowOf(Table.Row row) {
      return new Row(row.cells().get(0).plain(), row.cells().get(1).plain());
    }
  }
}
