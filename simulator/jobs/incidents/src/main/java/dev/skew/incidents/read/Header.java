package dev.skew.incidents.read;

import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.WrittenDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the name and the text of a file say about the date and zone of its rows. It applies only if
 * neither the rows, their headings nor the options do.
 *
 * @param isDateCertain whether the date is that in the file name
 * @param year 0 if none is given
 * @param statedZone the time zone of a note such as "All times are UTC"; empty if there is none
 * @param mentionedZone the first that follows a time, or is in the file name; empty if there is
 *     none
 */
record Header(
    @Nullable WrittenDate date,
    boolean isDateCertain,
    int year,
    String statedZone,
    String mentionedZone) {
  static final Pattern CLOCK_TIME = Pattern.compile("\\d:\\d\\d|\\d ?[AaPp]\\.?[Mm]\\b");

  private static final int MAX_TITLE_LENGTH = 100;
  private static final int MAX_LINES = 500;
  private static final Pattern ABOUT_ZONES =
      Pattern.compile("(?i)\\b(times|timestamps|time ?zone|tz)\\b");
  private static final Pattern INCIDENT_DATE =
      Pattern.compile(
          "(?i)\\W*((incident|outage|event|start) date|date of (the )?(incident|outage)|incident (from|start)|occurred)\\b");
  private static final Pattern PUBLISHED = Pattern.compile("(?i)\\W*(pub\\w*|posted|updated)\\b");
  private static final Pattern TITLE = Pattern.compile("(?i)title:");
  private static final Pattern DATE = Pattern.compile("(?i)\\W*dates?\\b");
  private static final Pattern YEAR = Pattern.compile("(?<![\\d#])20[0-3]\\d(?!\\d)");

  static Header of(String path, List<PostmortemLine> all) {
    String name =
        path.replaceFirst(
                ".*[/\\\\](?!(?i:index|readme)\\.)(?=[^/\\\\]*([/\\\\](?i:index|readme)\\.\\w+)?$)",
                "")
            .replace('_', ' ');
    List<PostmortemLine> lines =
        all.stream().filter(line -> line.kind() != Kind.CODE).limit(MAX_LINES).toList();
    List<PostmortemLine> above = lines.stream().takeWhile(line -> !RowStart.isTimed(line)).toList();
    List<String> titles =
        texts(above, line -> line.kind() == Kind.HEADING || isAboutDate(line.text()));
    List<WrittenDate> named = TimeContext.dates(name);
    List<WrittenDate> dates = new ArrayList<>(named);
    titles.forEach(text -> dates.addAll(TimeContext.dates(text)));
    above.forEach(line -> dates.addAll(TimeContext.dates(line.text())));
    Matcher alone = YEAR.matcher(String.join(" ", titles) + " " + name);
    int fallback = alone.find() ? Integer.parseInt(alone.group()) : 0;
    int year =
        dates.stream().map(WrittenDate::year).filter(each -> each > 0).findFirst().orElse(fallback);
    List<String> timed =
        new ArrayList<>(texts(lines, line -> CLOCK_TIME.matcher(line.text()).find()));
    timed.addAll(titles);
    timed.add(name);
    return new Header(
        dates.isEmpty() ? null : dates.get(0),
        !named.isEmpty(),
        year,
        firstZone(texts(lines, line -> isAboutZones(line.text()))),
        firstZone(timed));
  }

  /**
   * The date and zone that the text before a timeline states for it. Of several dates, only one in
   * a label, a title or an opening such as "On March 5, 2024" is used.
   */
  static TimeContext context(List<PostmortemLine> all) {
    List<PostmortemLine> lines = all.subList(0, Math.min(all.size(), MAX_LINES));
    String zone =
        firstZone(texts(lines, line -> isAboutZones(line.text()) || isDayWithZone(line.text())));
    List<Predicate<PostmortemLine>> sources =
        List.of(
            line -> INCIDENT_DATE.matcher(line.text()).lookingAt(),
            line -> line.kind() == Kind.HEADING || TITLE.matcher(line.text()).lookingAt(),
            line -> line.text().startsWith("On "),
            line -> !PUBLISHED.matcher(line.text()).lookingAt());
    for (Predicate<PostmortemLine> source : sources) {
      List<WrittenDate> dates =
          texts(lines, source).stream()
              .flatMap(text -> TimeContext.dates(text).stream())
              .filter(date -> date.year() > 0)
              .distinct()
              .limit(2)
              .toList();
      if (dates.size() == 1) {
        return new TimeContext(dates.get(0), zone);
      }
    }
    return new TimeContext(null, zone);
  }

  private static List<String> texts(List<PostmortemLine> lines, Predicate<PostmortemLine> filter) {
    return lines.stream().filter(filter).map(PostmortemLine::text).toList();
  }

  private static String firstZone(List<String> texts) {
    return texts.stream()
        .map(TimeZones::find)
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse("");
  }

  /**
   * Whether a text has a day but no time, as in "March 4, 2025 (Pacific Time)". A zone after a time
   * applies only to that time.
   */
  private static boolean isDayWithZone(String text) {
    return text.length() <= MAX_TITLE_LENGTH
        && !CLOCK_TIME.matcher(text).find()
        && !TimeContext.dates(text).isEmpty();
  }

  static boolean isAboutZones(String text) {
    return ABOUT_ZONES.matcher(text).find() && !TimeZones.find(text).isEmpty();
  }

  static boolean isAboutDate(String text) {
    return DATE.matcher(text).lookingAt() || INCIDENT_DATE.matcher(text).lookingAt();
  }
}
