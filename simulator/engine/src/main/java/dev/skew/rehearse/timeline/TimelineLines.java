package dev.skew.rehearse.timeline;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The lines of a timeline. Only notes are limited, and the most repeated are dropped first. */
final class TimelineLines {

  static final int MAX_NOTES = 200;

  /**
   * A line with its occurrence number.
   *
   * @param occurrence 0 for a line that is never dropped
   */
  private record Line(TimelineEntry entry, int occurrence) {}

  private final List<Line> lines = new ArrayList<>();
  private final Map<String, Integer> noteCounts = new HashMap<>(); // never iterated
  private int notes;
  private long omitted;

  /** Adds a line that is never dropped. */
  void add(TimelineEntry entry) {
    lines.add(new Line(entry, 0));
  }

  void addNote(TimelineEntry entry) {
    if (noteCounts.size() == MAX_NOTES
        && !noteCounts.containsKey(entry.text())) { // every retained note is unique too
      omitted++;
      return;
    }
    lines.add(new Line(entry, noteCounts.merge(entry.text(), 1, Integer::sum)));
    notes++;
    if (notes > MAX_NOTES) {
      omitMostRepeated();
    }
  }

  private void omitMostRepeated() {
    int mostRepeated = 0;
    for (int i = 1; i < lines.size(); i++) {
      if (lines.get(i).occurrence() >= lines.get(mostRepeated).occurrence()) {
        mostRepeated = i;
      }
    }
    lines.remove(mostRepeated);
    notes--;
    omitted++;
  }

  /** All lines, followed by the number of dropped ones. */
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
