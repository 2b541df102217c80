package dev.skew.incidents.read;

import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.incidents.read.RowStart.Form;
import dev.skew.incidents.read.Section.Role;
import dev.skew.kernel.text.Timestamp;
import dev.skew.rehearse.incident.Passage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Decides which sections of a document have rows, and keeps the rest as prose. */
final class Postmortem {
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?]) (?=\\p{Lu})");
  private static final Pattern BEFORE_TIME =
      Pattern.compile("(?i)\\b(at|around|about|approximately|from|between) (?=~?\\d)");

  private final FileRecords records;

  /** The numbers of the lines that are not prose. */
  private final BitSet used = new BitSet();

  private Postmortem(FileRecords records) {
    this.records = records;
  }

  /** Whether the text has a Markdown table near its start. */
  static boolean hasTable(String text) {
    List<PostmortemLine> head =
        PostmortemLine.split(text.substring(0, Math.min(text.length(), 1 << 16)));
    return head.stream().anyMatch(PostmortemLine::isInTable);
  }

  static void read(List<PostmortemLine> lines, FileRecords records) {
    records.markHandwritten(lines);
    Postmortem document = new Postmortem(records);
    document.readRows(Section.split(lines));
    Prose.read(lines, document.used, records);
    if (records.all.isEmpty()) {
      records.prose.forEach(document::readSentences);
    }
  }

  private void readRows(List<Section> sections) {
    TimeContext header =
        Header.context(
            sections.stream()
                .takeWhile(section -> section.role() != Role.TIMELINE)
                .flatMap(section -> section.lines().stream())
                .toList());
    TimelineSection timeline = new TimelineSection(header, records, used);
    List<Section> others = new ArrayList<>();
    for (Section section : sections) {
      if (section.role() == Role.TIMELINE) {
        records.startList(section.firstLine(), /* isAside= */ false);
        List<PostmortemLine> lines = InnerTimes.moveFirst(ShortTimes.expand(section.lines()));
        timeline.read(section.role(), lines, EnumSet.allOf(Form.class));
      } else {
        others.add(section);
      }
    }
    if (records.all.isEmpty()) {
      readWithoutTimeline(others);
    } else {
      others.stream()
          .filter(section -> section.role() == Role.OTHER)
          .forEach(section -> readBesideTimeline(section, header));
    }
  }

  /** A list with at least two times, such as the key events, adds to the timeline. */
  private void readBesideTimeline(Section section, TimeContext header) {
    List<PostmortemLine> timed =
        section.lines().stream().filter(line -> line.level() != 1 && isListedTime(line)).toList();
    if (timed.size() > 1) {
      records.startList(section.firstLine(), /* isAside= */ true);
      List<PostmortemLine> lines =
          section.lines().stream()
              .filter(line -> line.kind() != Kind.CODE && !line.isInTable())
              .toList();
      new TimelineSection(header, records, used)
          .read(section.role(), lines, EnumSet.of(Form.TIME, Form.LABEL));
    } else if (timed.size() == 1 && has(timed.get(0), Form.TIME)) {
      records.warn(timed.get(0).number(), "line is outside the timeline section and is not a row");
    }
  }

  private static boolean isListedTime(PostmortemLine line) {
    boolean isLabeled = line.kind() == Kind.ITEM && has(line, Form.LABEL);
    return has(line, Form.TIME) || (isLabeled && Header.CLOCK_TIME.matcher(line.text()).find());
  }

  private void readWithoutTimeline(List<Section> sections) {
    TimelineSection reader = new TimelineSection(TimeContext.NONE, records, used);
    boolean hasList =
        sections.stream()
            .flatMap(section -> section.lines().stream())
            .filter(line -> line.kind() == Kind.ITEM)
            .anyMatch(line -> has(line, Form.TIME) || has(line, Form.LABEL));
    for (Section section : sections) {
      // Beside a list of times, a code block is a quotation.
      boolean hasCode = !hasList || section.lines().stream().anyMatch(line -> has(line, Form.TIME));
      List<PostmortemLine> lines =
          TableRecords.withFieldsAsItems(section.lines()).stream()
              .filter(line -> hasCode || line.kind() != Kind.CODE)
              .toList();
      long labels = lines.stream().filter(line -> has(line, Form.LABEL)).count();
      long times = lines.stream().filter(line -> has(line, Form.TIME)).count();
      Set<Form> forms = EnumSet.of(Form.TIME, Form.SENTENCE);
      if (section.role() == Role.OTHER) {
        forms.addAll(labels + times > 1 ? List.of(Form.DATE, Form.LABEL) : List.of(Form.DATE));
      }
      records.startList(section.firstLine(), forms.contains(Form.LABEL) && labels > times);
      reader.read(section.role(), lines, forms);
    }
  }

  private static boolean has(PostmortemLine line, Form form) {
    return line.kind() != Kind.CODE
        && !line.isWrapped()
        && RowStart.of(line, line.text()).filter(start -> start.form() == form).isPresent();
  }

  /** In a document that has only prose, each sentence that names a time is a row. */
  private void readSentences(Passage passage) {
    for (String sentence : SENTENCE_END.split(passage.text(), -1)) {
      for (MatchResult before : BEFORE_TIME.matcher(sentence).results().toList()) {
        String tail = sentence.substring(before.end());
        Timestamp.Prefix found = Timestamp.prefix(tail).orElse(null);
        if (found != null && found.timestamp().time() != null) {
          records.warnOnce(
              passage.line(),
              "the document has no timeline, so its sentences that name a time are the rows");
          records.startList(passage.line(), /* isAside= */ false);
          records.add(
              new SourceRecord(passage.line(), 1, TimeContext.NONE)
                  .put(Columns.DATETIME, tail.substring(0, found.end()))
                  .put(Columns.MESSAGE, sentence));
          break;
        }
      }
    }
  }
}
