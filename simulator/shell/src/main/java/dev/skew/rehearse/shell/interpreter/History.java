package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.SavedSession;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines typed in a session. */
final class History {

  private static final int MAX_LINES = 1_000;
  private static final Pattern EVENT = Pattern.compile("(?<=^|\\s)!(!|\\$|\\d{1,9})(?=\\s|$)");

  private final List<String> lines = new ArrayList<>();
  private int dropped;

  void add(String line) {
    lines.add(line);
    if (lines.size() > MAX_LINES) {
      lines.remove(0);
      dropped++;
    }
  }

  void clear() {
    lines.clear();
    dropped = 0;
  }

  List<String> lines() {
    return List.copyOf(lines);
  }

  /** The last lines with their numbers. */
  String listing(int count) {
    StringBuilder text = new StringBuilder();
    for (int i = Math.max(0, lines.size() - count); i < lines.size(); i++) {
      text.append("%5d  %s".formatted(dropped + i + 1, lines.get(i))).append('\n');
    }
    return text.toString();
  }

  /** Replaces the words {@code !!}, {@code !$} and {@code !N} before any quote in a single line. */
  String expand(String line) {
    Matcher event = EVENT.matcher(line);
    if (line.strip().contains("\n")
        || !event.find()
        || line.substring(0, event.start()).matches("(?s).*['\"#(].*")) {
      return line;
    }
    boolean isNumbered = Character.isDigit(event.group(1).charAt(0));
    int index = isNumbered ? Integer.parseInt(event.group(1)) - dropped - 1 : lines.size() - 1;
    if (index < 0 || index >= lines.size()) {
      return line;
    }
    String earlier = lines.get(index);
    String text =
        event.group(1).equals("$") ? earlier.substring(earlier.lastIndexOf(' ') + 1) : earlier;
    return line.substring(0, event.start()) + text + line.substring(event.end());
  }

  void saveTo(SavedSession saved) {
    for (int i = 0; i < lines.size(); i++) {
      saved.put("history", String.valueOf(dropped + i + 1), lines.get(i));
    }
  }

  /** A line that was not saved is empty, so that the others keep their numbers. */
  void restoreFrom(SavedSession saved) {
    int last = saved.all("history").keySet().stream().mapToInt(Integer::parseInt).max().orElse(0);
    dropped = Math.max(0, last - MAX_LINES);
    for (int number = dropped + 1; number <= last; number++) {
      lines.add(saved.value("history", String.valueOf(number), ""));
    }
  }
}
