package dev.skew.incidents.read;

import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.WrittenDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The date and zone that a title, heading or column header gives for the rows below it.
 *
 * @param zone its name; empty if none is given
 */
record TimeContext(@Nullable WrittenDate date, String zone) {

  static final TimeContext NONE = new TimeContext(null, "");

  private static final int MAX_SEARCH_LENGTH = 2_000;
  private static final Pattern WORD = Pattern.compile("(?<![\\p{Alnum}.:])\\p{Alnum}");

  /** This context, updated with the date and zone of a heading. */
  TimeContext withHeading(String heading) {
    return withDate(dates(heading).stream().findFirst().orElse(null))
        .withZone(TimeZones.find(heading));
  }

  /** A date without a year keeps the current year. */
  TimeContext withDate(@Nullable WrittenDate next) {
    if (next == null) {
      return this;
    }
    if (next.year() > 0 || date == null || date.year() == 0) {
      return new TimeContext(next, zone);
    }
    // From December to January, or back, the year changes.
    int years = date.month() * next.month() == 12 ? (date.month() - next.month()) / 11 : 0;
    return new TimeContext(next.inYear(date.year() + years), zone);
  }

  TimeContext withZone(String name) {
    return name.isEmpty() ? this : new TimeContext(date, name);
  }

  /** The dates that a text mentions. */
  static List<WrittenDate> dates(String whole) {
    String text = whole.substring(0, Math.min(whole.length(), MAX_SEARCH_LENGTH));
    List<WrittenDate> dates = new ArrayList<>();
    Matcher word = WORD.matcher(text);
    int from = 0;
    while (word.find(from)) {
      Timestamp.Prefix found = Timestamp.prefix(text.substring(word.start())).orElse(null);
      WrittenDate date = found == null ? null : found.timestamp().date();
      if (date != null && date.resolve(date.requiresDayFirst()).isPresent()) {
        dates.add(date);
      }
      from = word.start() + (found == null ? 1 : found.end());
    }
    return dates;
  }
}
