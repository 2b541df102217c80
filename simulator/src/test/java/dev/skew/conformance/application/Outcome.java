package dev.skew.conformance.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The alerts that fired in one run of a fault, by name. A file holds one paragraph per fault.
 *
 * @param notes the circumstances, which are not compared
 */
record Outcome(List<String> notes, SortedMap<String, Firing> alerts) {

  private static final String NOTE = "  # ";
  private static final String END = "the end";
  private static final Pattern ALERT =
      Pattern.compile("  (\\w+) from (-?\\d+) to (-?\\d+|the end)");

  /** When an alert first fired and last resolved, in seconds since the start of the fault. */
  record Firing(int from, int to) {
    Firing span(Firing other) {
      return new Firing(Math.min(from, other.from), Math.max(to, other.to));
    }

    @Override
    public String toString() {
      return "from " + from + " to " + (to < Fault.OBSERVED_SECONDS ? String.valueOf(to) : END);
    }
  }

  /** Whether an alert fired before the fault. */
  boolean hasEarlyAlert() {
    return alerts.values().stream().anyMatch(firing -> firing.from() < 0);
  }

  /** Whether an alert was early, or the alerts are not those of an earlier run. */
  boolean seemsDisturbed(Optional<Outcome> earlier) {
    return hasEarlyAlert() || !alerts.keySet().equals(earlier.orElse(this).alerts.keySet());
  }

  /** The outcomes by fault; none if the file does not exist. */
  static SortedMap<String, Outcome> read(Path file) throws IOException {
    SortedMap<String, Outcome> outcomes = new TreeMap<>();
    if (Files.exists(file)) {
      for (String paragraph : Files.readString(file).split("\n\n", -1)) {
        List<String> lines = paragraph.lines().toList();
        if (!lines.isEmpty()) {
          outcomes.put(lines.get(0), parse(lines.subList(1, lines.size())));
        }
      }
    }
    return outcomes;
  }

  private static Outcome parse(List<String> lines) throws IOException {
    List<String> notes = new ArrayList<>();
    SortedMap<String, Firing> alerts = new TreeMap<>();
    for (String line : lines) {
      Matcher alert = ALERT.matcher(line);
      if (alert.matches()) {
        int to =
            alert.group(3).equals(END) ? Fault.OBSERVED_SECONDS : Integer.parseInt(alert.group(3));
        alerts.put(alert.group(1), new Firing(Integer.parseInt(alert.group(2)), to));
      } else if (line.startsWith(NOTE)) {
        notes.add(line.substring(NOTE.length()));
      } else {
        throw new IOException("neither an alert nor a note: " + line);
      }
    }
    return new Outcome(notes, alerts);
  }

  /** Replaces these faults in a file, and keeps its others. */
  static void merge(Path file, Map<String, Outcome> outcomes) throws IOException {
    SortedMap<String, Outcome> all = read(file);
    all.putAll(outcomes);
    List<String> paragraphs = new ArrayList<>();
    all.forEach((fault, outcome) -> paragraphs.add(fault + "\n" + outcome.text()));
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.writeString(file, String.join("\n", paragraphs));
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    notes.forEach(note -> text.append(NOTE + note + "\n"));
    alerts.forEach((name, firing) -> text.append("  " + name + " " + firing + "\n"));
    return text.toString();
  }
}
