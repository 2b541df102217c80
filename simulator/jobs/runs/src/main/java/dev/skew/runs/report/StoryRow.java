package dev.skew.runs.report;

import dev.skew.runs.document.Table;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.List;

/** A row of a {@link RunStory}: a time or a label, and what it says. */
record StoryRow(String label, Text text) {

  /** So that one long text, such as a row of a postmortem, does not fill the screen. */
  private static final int MAX_CHARACTERS = 120;

  /** The last row counts those for which there is no room. */
  static Table table(List<StoryRow> rows, int maxRows) {
    List<StoryRow> shown = new ArrayList<>(rows);
    if (rows.size() > maxRows) {
      shown.subList(maxRows - 1, rows.size()).clear();
      String more = "and " + (rows.size() - shown.size()) + " more";
      shown.add(new StoryRow("...", Text.of(Tone.FAINT, more)));
    }
    return Table.of(List.of(), shown, each -> Table.Row.of(Text.of(each.label), each.text));
  }

  /** The start of a text that someone else has written. */
  static String excerpt(String text) {
    String line = text.strip().replaceAll("\\s+", " ");
    if (line.length() <= MAX_CHARACTERS) {
      return line;
    }
    int space = line.lastIndexOf(' ', MAX_CHARACTERS);
    return line.substring(0, space > 0 ? space : MAX_CHARACTERS) + " ...";
  }
}
