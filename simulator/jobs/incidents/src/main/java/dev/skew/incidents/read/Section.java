package dev.skew.incidents.read;

import dev.skew.incidents.read.PostmortemLine.Emphasis;
import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.kernel.text.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The lines of a postmortem from one heading or bold label to the next. */
record Section(Role role, List<PostmortemLine> lines) {
  enum Role {
    /** It includes the headings of days and entries. */
    TIMELINE,
    /** Tasks and references, whose dates are not events. */
    FOLLOW_UP,
    OTHER
  }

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
  private static final String FOLLOW_UP =
      "action items|follow[- ]?ups?( \\w+)?|lessons( learn\\w+)?|what went \\w+|next steps"
          + "|(corrective|review|future) actions|appendix|references|logs|(revision|document) history";
  private static final Pattern FOLLOW_UP_TITLE =
      Pattern.compile("(?i)\\W*(" + FOLLOW_UP + ")(:.*)?");
  private static final Pattern OTHER_TITLE =
      Pattern.compile(
          "(?i)(root causes?( analysis)?|contributing factors|summary|impact|"
              + FOLLOW_UP.replace("|logs", "")
              + "):?");
  private static final Pattern DAY =
      Pattern.compile("(?i)(day \\d+|(mon|tues|wednes|thurs|fri|satur|sun)day)\\b");

  static List<Section> split(List<PostmortemLine> lines) {
    List<Section> sections = new ArrayList<>();
    Role role = Role.OTHER;
    int level = 0; // of the heading that gave the role
    for (PostmortemLine line : lines) {
      boolean isTimeline = startsTimeline(line);
      boolean starts = role == Role.TIMELINE ? endsTimeline(line, level) : startsOther(line);
      int own = line.kind() == Kind.HEADING ? line.level() : PLAIN_LEVEL;
      if (isTimeline || (starts && (role != Role.FOLLOW_UP || own <= level))) {
        boolean isFollowUp = FOLLOW_UP_TITLE.matcher(line.text()).matches();
        if (isTimeline) {
          role = Role.TIMELINE;
        } else if (isFollowUp) {
          role = Role.FOLLOW_UP;
        } else {
          role = Role.OTHER;
        }
        level = own;
      }
      if (isTimeline || starts || sections.isEmpty()) {
        sections.add(new Section(role, new ArrayList<>()));
      }
      sections.get(sections.size() - 1).lines.add(isTimeline ? line.as(Kind.HEADING, level) : line);
    }
    return sections;
  }

  int firstLine() {
    return lines.get(0).number();
  }

  /** Whether a text is the usual title of a section. */
  static boolean isTitle(String text) {
    return OTHER_TITLE.matcher(text).matches() || TIMELINE_TITLE.matcher(text).matches();
  }

  private static boolean startsTimeline(PostmortemLine line) {
    return line.kind() == Kind.HEADING
        ? line.text().length() <= MAX_TITLE_LENGTH
            && TIMELINE_HEADING.matcher(line.text()).find()
            && !RowStart.isTimed(line)
        : isPlainTitle(line, TIMELINE_TITLE);
  }

  private static boolean endsTimeline(PostmortemLine line, int level) {
    if (line.kind() != Kind.HEADING) {
      return level == PLAIN_LEVEL && isPlainTitle(line, OTHER_TITLE);
    }
    // The first heading can be the title of the whole document.
    return (line.level() <= level && !isDayOrEntry(line))
        || (level == 1 && OTHER_TITLE.matcher(line.text()).matches());
  }

  private static boolean startsOther(PostmortemLine line) {
    boolean isLabel =
        line.indent() == 0
            && (line.emphasis() == Emphasis.WHOLE
                || (line.emphasis() == Emphasis.START && line.kind() == Kind.ITEM));
    return isPlainTitle(line, OTHER_TITLE)
        || ((line.kind() == Kind.HEADING || isLabel)
            && !DAY.matcher(line.text()).lookingAt()
            && Timestamp.prefix(line.text()).isEmpty()
            && RowStart.of(line, line.text()).isEmpty());
  }

  private static boolean isDayOrEntry(PostmortemLine line) {
    return !TimeContext.dates(line.text()).isEmpty()
        || DAY.matcher(line.text()).lookingAt()
        || RowStart.isTimed(line);
  }

  /** A line of plain text, which can be numbered. */
  private static boolean isPlainTitle(PostmortemLine line, Pattern title) {
    return (line.kind() == Kind.TEXT || line.kind() == Kind.ITEM)
        && line.indent() == 0
        && line.text().length() <= MAX_TITLE_LENGTH
        && title.matcher(line.text()).matches();
  }
}
