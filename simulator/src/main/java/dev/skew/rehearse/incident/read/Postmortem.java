package dev.skew.rehearse.incident.read;

import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.WrittenDate;
import dev.skew.rehearse.incident.read.PostmortemLine.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the timeline sections of a Markdown or plain-text document, and their date and zone. */
final class Postmortem {

  private static final int MAX_TITLE_LENGTH = 100;

  /** Below the levels of Markdown: a title in plain text ends at any heading. */
  private static final int PLAIN_LEVEL = 7;

  private static final String TIMELINE = "time ?line|chronolog\\w+|sequence of events|event log";
  private static final Pattern TIMELINE_HEADING = Pattern.compile("(?i)\\b(" + TIMELINE + ")\\b");
  private static final Pattern TIMELINE_TITLE =
      Pattern.compile(
          "(?i)((incident|detailed|event) )?("
              + TIMELINE
              + ")( of \\w+( \\w+)?)?\\s*([-(,:\u2013].*)?");
  private static final Pattern OTHER_TITLE =
      Pattern.compile(
          "(?i)(root causes?( analysis)?|action items|follow[- ]?ups?( actions)?|lessons( learn\\w+)?"
              + "|what went \\w+|next steps|contributing factors|corrective actions|summary|impact|appendix):?");
  private static final Pattern ABOUT_ZONES =
      Pattern.compile("(?i)\\b(times|timestamps|time ?zone|tz)\\b");
  private static final Pattern INCIDENT_DATE =
      Pattern.compile(
          "(?i)\\W*((incident|outage|event|start) date|date of (the )?(incident|outage)|occurred)\\b");
  private static final Pattern CLOCK_TIME = Pattern.compile("\\d:\\d\\d|\\d ?[AaPp]\\.?[Mm]\\b");
  private static final Pattern DATE = Pattern.compile("(?i)\\W*date\\b");

  private Postmortem() {}

  /** Whether the text has a Markdown table near its start. */
  static boolean hasTable(String text) {
    List<PostmortemLine> head =
        PostmortemLine.split(text.substring(0, Math.min(text.length(), 1 << 16)));
    return head.stream().anyMatch(PostmortemLine::isInTable);
  }

  static void read(String text, FileRecords records) {
    List<PostmortemLine> lines = PostmortemLine.split(text);
    List<PostmortemLine> inside = new ArrayList<>();
    List<PostmortemLine> outside = new ArrayList<>();
    int level = 0; // of the current timeline heading
    for (PostmortemLine line : lines) {
      if (level > 0 && endsSection(line, level)) {
        level = 0;
      }
      if (startsSection(line)) {
        level = line.kind() == Kind.HEADING ? line.level() : PLAIN_LEVEL;
        inside.add(new PostmortemLine(line.number(), Kind.HEADING, level, 0, line.raw()));
      } else {
        (level > 0 ? inside : outside).add(line);
      }
    }
    int start = inside.isEmpty() ? 0 : inside.get(0).number();
    TimeContext context = context(outside.stream().filter(line -> line.number() < start).toList());
    BitSet rows = new TimelineSection(context, records).read(inside.isEmpty() ? lines : inside);
    outside.stream()
        .filter(line -> start > 0 && TimelineSection.startsWithTime(line))
        .forEach(
            line ->
                records.warn(line.number(), "line is outside the timeline section and is ignored"));
    Prose.read(lines, rows, records);
  }

  static boolean isSectionName(String text) {
    return OTHER_TITLE.matcher(text).matches() || TIMELINE_TITLE.matcher(text).matches();
  }

  private static boolean startsSection(PostmortemLine line) {
    if (line.raw().length() > MAX_TITLE_LENGTH) {
      return false;
    }
    return line.kind() == Kind.HEADING
        ? TIMELINE_HEADING.matcher(line.raw()).find() && !TimelineSection.startsWithTime(line)
        : isTitle(line, TIMELINE_TITLE);
  }

  private static boolean endsSection(PostmortemLine line, int level) {
    if (line.kind() != Kind.HEADING) {
      return level == PLAIN_LEVEL && isTitle(line, OTHER_TITLE);
    }
    boolean isDayOrEntry =
        !TimeContext.dates(line.text()).isEmpty() || TimelineSection.startsWithTime(line);
    // The first heading can be the title of the whole document.
    return (line.level() <= level && !isDayOrEntry)
        || (level == 1 && OTHER_TITLE.matcher(line.text()).matches());
  }

  /** A line of plain text, which can be numbered. */
  private static boolean isTitle(PostmortemLine line, Pattern title) {
    return (line.kind() == Kind.TEXT || line.kind() == Kind.ITEM)
        && line.indent() == 0
        && line.raw().length() <= MAX_TITLE_LENGTH
        && title.matcher(line.text()).matches();
  }

  /**
   * The date and zone in the text before the timeline. Of several dates, only a labeled one is
   * used.
   */
  static TimeContext context(List<PostmortemLine> lines) {
    String zone =
        lines.stream()
            .filter(line -> ABOUT_ZONES.matcher(line.raw()).find() || isDayWithZone(line))
            .map(line -> TimeZones.find(line.text()))
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("");
    List<Predicate<PostmortemLine>> sources =
        List.of(
            line -> INCIDENT_DATE.matcher(line.raw()).lookingAt(),
            line -> line.kind() == Kind.HEADING,
            line -> true);
    for (Predicate<PostmortemLine> source : sources) {
      WrittenDate date = onlyDate(lines.stream().filter(source).toList());
      if (date != null) {
        return new TimeContext(date, zone);
      }
    }
    return new TimeContext(null, zone);
  }

  /** As in "March 4, 2025 (Pacific Time)". A zone after a time applies only to that time. */
  private static boolean isDayWithZone(PostmortemLine line) {
    return line.raw().length() <= MAX_TITLE_LENGTH
        && !CLOCK_TIME.matcher(line.raw()).find()
        && !TimeContext.dates(line.text()).isEmpty();
  }

  private static @Nullable WrittenDate onlyDate(List<PostmortemLine> lines) {
    List<WrittenDate> dates =
        lines.stream()
            .flatMap(line -> TimeContext.dates(line.text()).stream())
            .filter(date -> date.year() > 0)
            .distinct()
            .limit(2)
            .toList();
    return dates.size() == 1 ? dates.get(0) : null;
  }

  static boolean isAboutZones(String text) {
    return ABOUT_ZONES.matcher(text).find() && !TimeZones.find(text).isEmpty();
  }

  static boolean isAboutDate(String text) {
    return DATE.matcher(text).lookingAt() || INCIDENT_DATE.matcher(text).lookingAt();
  }
}
