package dev.skew.incidents.read;

import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.incidents.read.RowStart.Form;
import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.WrittenDate;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a timeline whose lines have their times elsewhere than at the start. */
final class InnerTimes {

  private static final Pattern CLOCK = Pattern.compile("(?<![\\w.])(?<!\\d:)\\d\\d?:\\d\\d(?!\\d)");
  private static final Pattern WORD = Pattern.compile("\\b\\p{Ll}{2}");

  /** Looks like a date, as 06-04 does. */
  private static final Pattern NUMBERS = Pattern.compile("^\\W*\\d+[-./]\\d");

  private InnerTimes() {}

  /** Copies the time of each line to its start, unless most timed lines are rows already. */
  static List<PostmortemLine> moveFirst(List<PostmortemLine> lines) {
    long rows = lines.stream().filter(line -> isRow(line) || line.isInTable()).count();
    long others =
        lines.stream()
            .filter(line -> line.indent() == 0 || rows == 0)
            .flatMap(line -> time(line).stream())
            .count();
    if (others <= Math.max(1, 2 * rows)) {
      return lines;
    }
    return lines.stream()
        .map(line -> time(line).map(time -> line.withText(time + " | " + line.text())).orElse(line))
        .toList();
  }

  private static boolean isRow(PostmortemLine line) {
    return RowStart.of(line, line.text()).filter(start -> start.form() != Form.DATE).isPresent();
  }

  /** The first time of an item, or of a line that has only names and marks before it. */
  private static Optional<String> time(PostmortemLine line) {
    Matcher clock = CLOCK.matcher(line.text());
    if (!clock.find() || line.isWrapped() || isRow(line)) {
      return Optional.empty();
    }
    String before = line.text().substring(0, clock.start());
    String tail = line.text().substring(clock.start());
    Optional<String> date = TimeContext.dates(before).stream().findFirst().map(InnerTimes::text);
    boolean isEntry =
        line.kind() == Kind.ITEM || (line.kind() != Kind.TABLE_ROW && !WORD.matcher(before).find());
    Timestamp.Prefix found = Timestamp.prefix(tail).orElse(null);
    if (found == null || !isEntry || (date.isEmpty() && NUMBERS.matcher(before).find())) {
      return Optional.empty();
    }
    String zone = found.timestamp().zone().isEmpty() ? TimeZones.find(before) : "";
    return Optional.of(
        (date.orElse("") + " " + tail.substring(0, found.end()) + " " + zone).strip());
  }

  private static String text(WrittenDate date) {
    String day =
        date.isOrderUnknown()
            ? date.month() + "/" + date.day()
            : Month.of(date.month()) + " " + date.day();
    return date.year() == 0 ? day : day + (date.isOrderUnknown() ? "/" : " ") + date.year();
  }
}
