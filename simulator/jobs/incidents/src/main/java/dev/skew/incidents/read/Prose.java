package dev.skew.incidents.read;

import dev.skew.incidents.read.PostmortemLine.Emphasis;
import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.kernel.text.CsvSource.Cell;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the passages of a postmortem that are not rows, each with its heading or label. */
final class Prose {
  private static final Pattern LABEL =
      Pattern.compile("(\\p{L}[\\p{L}\\d/&'() -]{0,39}?) ?:(?: +|$)");

  /** Labels that start a section. Below a heading, any other can be the subject of its text. */
  private static final Pattern TOPIC =
      Pattern.compile(
          "(?i)\\b(impact(ed)?|summary|causes?|trigger|resolution|recovery|mitigation|detection"
              + "|affected|duration|severity|status|date|context|background|actions?)\\b"
              + "|^(incident |outage )?(start(ed)?|end(ed)?|resolved)( time| at)?$");

  private static final Pattern EMOJI = Pattern.compile("^(:[\\w+-]+:|[^\\p{L}\\d\"'(\\[])+");
  private static final Pattern NO_TEXT = Pattern.compile("<\\w.*>|\\[[^]]+]: \\S+");

  private final FileRecords records;
  private final StringBuilder text = new StringBuilder();
  private int firstLine;
  private String passageSection = "";
  private String heading = "";
  private String label = "";
  private int labelIndent;
  private boolean hasTitle;
  private @Nullable Columns columns;

  private Prose(FileRecords records) {
    this.records = records;
  }

  /** Adds the passages of all lines except those whose numbers are in {@code rows}. */
  static void read(List<PostmortemLine> lines, BitSet rows, FileRecords records) {
    Prose prose = new Prose(records);
    for (PostmortemLine line : lines) {
      if (rows.get(line.number()) || NO_TEXT.matcher(line.text()).matches()) {
        prose.end();
      } else {
        prose.read(line);
      }
    }
    prose.end();
  }

  private void read(PostmortemLine line) {
    if (!line.isInTable()) {
      columns = null;
    }
    switch (line.kind()) {
      case HEADING -> readHeading(line);
      case METADATA -> readMetadata(line);
      case TABLE_ROW -> readTableRow(line);
      case ITEM, TEXT -> readText(line, line.text());
      default -> end();
    }
  }

  private void readTableRow(PostmortemLine line) {
    List<String> all = line.cells().stream().map(Cell::text).toList();
    if (columns == null) {
      columns = new Columns(all);
    }
    List<String> cells = all.stream().filter(cell -> !cell.isEmpty()).toList();
    String joined = String.join(cells.size() == 2 ? ": " : "; ", cells).replace(":: ", ": ");
    String content = columns.period(all).orElse(joined);
    end();
    readText(line, content);
  }

  private void readHeading(PostmortemLine line) {
    String name = EMOJI.matcher(line.text()).replaceFirst("").replaceFirst(":$", "");
    boolean isTitle = !hasTitle && heading.isEmpty() && !Section.isTitle(name);
    hasTitle = true;
    label = "";
    heading = isTitle ? "" : name;
    start(line, "", isTitle ? name : "");
    end();
  }

  private void readMetadata(PostmortemLine line) {
    String[] pair = line.text().split(": +", 2);
    if (pair.length == 2) {
      String value = pair[1].replaceFirst("^([\"'])(.*)\\1$", "$2");
      start(line, pair[0].equalsIgnoreCase("title") ? "" : pair[0], value);
    }
    end();
  }

  private void readText(PostmortemLine line, String content) {
    boolean isBold = line.emphasis() == Emphasis.WHOLE && content.length() <= 40;
    Matcher named = LABEL.matcher(isBold && !content.endsWith(":") ? content + ":" : content);
    boolean isSibling = label.isEmpty() ? heading.isEmpty() : line.indent() <= labelIndent;
    boolean startsBlock = text.isEmpty() || line.kind() != Kind.TEXT;
    if (named.lookingAt()
        && (TOPIC.matcher(named.group(1)).find()
            || (isSibling && (startsBlock || line.emphasis() != Emphasis.NONE)))) {
      String rest = content.substring(Math.min(named.end(), content.length()));
      if (rest.isEmpty() || line.kind() == Kind.ITEM) {
        label = named.group(1);
        labelIndent = line.indent();
      }
      start(line, named.group(1), rest);
    } else if (line.indent() == 0 && line.kind() == Kind.TEXT && Section.isTitle(content)) {
      readHeading(line);
    } else if (startsBlock) {
      start(line, label.isEmpty() ? heading : label, content);
    } else {
      text.append(' ').append(content);
    }
  }

  private void start(PostmortemLine line, String section, String content) {
    end();
    firstLine = line.number();
    passageSection = section;
    text.append(content);
  }

  private void end() {
    if (!text.isEmpty()) {
      records.addPassage(firstLine, passageSection, text.toString());
    }
    text.setLength(0);
  }
}
