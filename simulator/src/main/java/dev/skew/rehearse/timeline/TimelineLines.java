package dev.skew.rehearse.timeline;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The lines of a timeline. Only notes may become too many: then repetitions give way, those first
 * that have been told most often.
 */
final class TimelineLines {

  static final int MOST_NOTES = 200;

  /**
   * A line and how often it has been told with it.
   *
   * @param times 0 for what always stays
   */
  private record Line(TimelineEntry entry, int times) {}

  private final List<Line> lines = new ArrayList<>();
  private final Map<String, Integer> told = new HashMap<>(); // never iterated
  private int notes;
  private long omitted;

  /** Adds a line that stays. */
  void add(TimelineEntry entry) {
    lines.add(new Line(entry, 0));
  }

  void addNote(TimelineEntry entry) {
    if (told.size() == MOST_NOTES && !told.containsKey(entry.text())) { // all others are as new
      omitted++;
      return;
    }
    lines.add(new Line(entry, told.merge(entry.text(), 1, Integer::sum)));
    notes++;
    if (notes > MOST_NOTES) {
      omitMostRepeated();
    }
  }

  private void omitMostRepeated() {
    int most = 0;
    for (int i = 1; i < lines.size(); i++) {
      if (lines.get(i).times() >= lines.get(most).times()) {
        most = i;
      }
    }
    lines.remove(most);
    notes--;
    omitted++;
  }

  /** All lines, and at the end how many there are no more. */
  List<TimelineEntry> entries(long endNanos) {
    List<TimelineEntry> entries = new ArrayList<>(lines.stream().map(Line::entry).toList());
    if (omitted > 0) {
      String text =
          Sentences.count(omitted, "more note")
              + " omitted, most repeated first; use --trace FILE for all events";
      entries.add(new TimelineEntry(endNanos, Level.NOTE, text));
    }
    return entries;
  }
}
