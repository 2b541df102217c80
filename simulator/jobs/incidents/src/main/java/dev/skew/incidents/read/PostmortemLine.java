package dev.skew.incidents.read;

import dev.skew.kernel.text.CsvSource.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Link;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/**
 * A line of a postmortem. Blocks are recognized here because plain text is not Markdown: indented
 * lines are not code, and consecutive lines are not a paragraph.
 *
 * @param level the heading level, from 1; otherwise 0
 * @param text the text, without markup
 * @param cells the cells of a table row
 * @param isWrapped whether it continues a sentence that the line above leaves open
 */
record PostmortemLine(
    int number,
    Kind kind,
    int level,
    int indent,
    String text,
    Emphasis emphasis,
    List<Cell> cells,
    boolean isWrapped) {

  /** How much of a line is bold. */
  enum Emphasis {
    NONE,
    START,
    WHOLE
  }

  enum Kind {
    BLANK,
    HEADING,
    ITEM,
    TEXT,
    CODE,
    TABLE_ROW,
    /** A line of the front matter. */
    METADATA,
    /** A code fence, a horizontal rule or the rule below a table's header. */
    RULE
  }

  private static final Pattern HEADING = Pattern.compile("(#{1,6}|={1,6}) +|h([1-6])\\. ");
  private static final Pattern HEADING_END = Pattern.compile(" [#=]{1,6}$");

  /** An entry of a table of contents, unless it has a time. */
  private static final Pattern CONTENTS_ENTRY =
      Pattern.compile("(?:[-*+]|\\d+\\.) +\\[[^]:]+]\\(#[^)]*\\)");

  private static final Pattern ITEM =
      Pattern.compile("(?:[-*+\u2022\u2013\u25e6]|\\d{1,6}[.)])\\s+(?:\\[[ xX]] )?");
  private static final Pattern RULE = Pattern.compile("[-=_*|:+ ]{3,}+");
  private static final Pattern BOLD = Pattern.compile("(\\*\\*|__)[^*_]+\\1:?");
  private static final Pattern OPEN_END =
      Pattern.compile(
          "\\b(at|around|about|from|to|until|between|and|since|by|ca|of|on|before|after)$");
  private static final Pattern CELL_END = Pattern.compile("(?<!\\\\)\\|");
  private static final Pattern MARKUP = Pattern.compile("[*_`<&\\\\]|]\\(");
  private static final Parser INLINE = Parser.builder().enabledBlockTypes(Set.of()).build();

  /** Longer lines keep their markup, because some markup takes quadratic time to parse. */
  private static final int MAX_MARKUP_LENGTH = 4_000;

  /** A line without cells or bold text. */
  PostmortemLine(int number, Kind kind, int indent, String text) {
    this(number, kind, 0, indent, text, Emphasis.NONE, List.of(), /* isWrapped= */ false);
  }

  static List<PostmortemLine> split(String text) {
    List<PostmortemLine> lines = new ArrayList<>();
    int frontMatter = frontMatterLength(text);
    boolean isInCode = false;
    String commentEnd = "";
    List<String> sources = text.lines().toList();
    int number = 0;
    while (number < sources.size()) {
      String source = sources.get(number++);
      String content = source.strip();
      int indent = source.length() - source.stripLeading().length();
      if (!isInCode && commentEnd.isEmpty()) {
        commentEnd = commentEndFor(content);
      }
      if (number <= frontMatter) {
        lines.add(
            new PostmortemLine(
                number, Kind.METADATA, indent, content.replaceFirst("^(\\w+) = ", "$1: ")));
      } else if (!commentEnd.isEmpty()
          || (!isInCode && CONTENTS_ENTRY.matcher(content).matches())) {
        commentEnd = content.contains(commentEnd) ? "" : commentEnd;
        lines.add(new PostmortemLine(number, Kind.BLANK, indent, ""));
      } else if (!isInCode && number > 1 && isUnderline(content, sources.get(number - 2))) {
        underline(lines, content);
        lines.add(new PostmortemLine(number, Kind.RULE, indent, ""));
      } else if (isFence(content, isInCode)) {
        isInCode = !isInCode;
        lines.add(new PostmortemLine(number, Kind.RULE, indent, ""));
      } else if (isInCode && !content.isEmpty()) {
        isInCode = !content.endsWith("```");
        lines.add(new PostmortemLine(number, Kind.CODE, indent, content));
      } else if (content.startsWith("<table")) {
        number = addHtmlTable(sources, number, lines);
      } else if (RULE.matcher(content).matches()) {
        underline(lines, content);
        lines.add(new PostmortemLine(number, Kind.RULE, indent, content));
      } else {
        lines.add(
            of(number, indent, content.startsWith("> ") ? content.substring(2) : content, lines));
      }
    }
    return lines;
  }

  private static String commentEndFor(String content) {
    if (content.startsWith("<!--")) {
      return "-->";
    }
    return content.startsWith("<%") ? "%>" : "";
  }

  /** Returns the number of the table's last line. */
  private static int addHtmlTable(List<String> sources, int first, List<PostmortemLine> lines) {
    int last = first;
    while (last < sources.size() && !sources.get(last - 1).contains("</table>")) {
      last++;
    }
    String html = String.join("\n", sources.subList(first - 1, last));
    lines.addAll(HtmlPage.split(html, first, last));
    return last;
  }

  /** In reStructuredText, tildes that are as long as the line above make it a heading. */
  private static boolean isUnderline(String content, String above) {
    return !above.isBlank()
        && content.length() >= above.strip().length()
        && content.matches("[~^]{4,}+");
  }

  /** Backticks at both ends of a line are inline code. */
  private static boolean isFence(String content, boolean isInCode) {
    return content.startsWith("~~~")
        || (content.startsWith("```")
            && (isInCode || !content.replaceFirst("^`+", "").contains("```")));
  }

  /** The number of lines of YAML or TOML front matter, with its delimiters. */
  static int frontMatterLength(String text) {
    List<String> head = text.lines().limit(200).map(String::strip).toList();
    boolean starts =
        head.size() > 2
            && head.get(0).matches("---|\\+\\+\\+")
            && head.get(1).matches("#.*|[a-zA-Z][\\w -]*(:| =).*");
    int end = starts ? head.subList(1, head.size()).indexOf(head.get(0)) : -1;
    return end < 0 ? 0 : end + 2;
  }

  private static PostmortemLine of(
      int number, int indent, String content, List<PostmortemLine> before) {
    Matcher heading = HEADING.matcher(content);
    Matcher item = ITEM.matcher(content);
    PostmortemLine above = before.isEmpty() ? null : before.get(before.size() - 1);
    if (heading.lookingAt()) {
      int level =
          heading.group(1) == null ? Integer.parseInt(heading.group(2)) : heading.group(1).length();
      String title = HEADING_END.matcher(content.substring(heading.end())).replaceFirst("");
      return new PostmortemLine(number, Kind.TEXT, indent, plain(title)).as(Kind.HEADING, level);
    }
    boolean isItem = item.lookingAt();
    boolean isRow =
        content.startsWith("|") || (content.contains("|") && above != null && above.isInTable());
    Kind kind;
    if (isItem) {
      kind = Kind.ITEM;
    } else if (isRow) {
      kind = Kind.TABLE_ROW;
    } else if (content.isEmpty()) {
      kind = Kind.BLANK;
    } else {
      kind = Kind.TEXT;
    }
    String raw = isItem ? content.substring(item.end()) : content;
    Matcher bold = BOLD.matcher(raw);
    Emphasis emphasis = emphasisOf(bold);
    boolean isWrapped =
        kind == Kind.TEXT
            && above != null
            && above.text.length() > 40
            && above.kind != Kind.HEADING
            && OPEN_END.matcher(above.text.substring(above.text.length() - 10)).find();
    List<Cell> cells = !isItem && raw.contains("|") ? cells(number, indent, raw) : List.of();
    return new PostmortemLine(number, kind, 0, indent, plain(raw), emphasis, cells, isWrapped);
  }

  private static Emphasis emphasisOf(Matcher bold) {
    if (bold.matches()) {
      return Emphasis.WHOLE;
    }
    return bold.lookingAt() ? Emphasis.START : Emphasis.NONE;
  }

  PostmortemLine withText(String other) {
    return new PostmortemLine(number, kind, level, indent, other, emphasis, cells, isWrapped);
  }

  /** The same text as another kind of line. */
  PostmortemLine as(Kind other, int headingLevel) {
    return new PostmortemLine(number, other, headingLevel, indent, text, emphasis, cells, false);
  }

  /** A rule makes the line above it a heading, or the header of a table. */
  private static void underline(List<PostmortemLine> lines, String rule) {
    PostmortemLine above = lines.isEmpty() ? null : lines.get(lines.size() - 1);
    if (above == null || above.kind != Kind.TEXT) {
      return;
    }
    if (rule.contains("|") && !above.cells.isEmpty()) {
      lines.set(lines.size() - 1, above.as(Kind.TABLE_ROW, 0));
    } else if (rule.chars().distinct().count() == 1) {
      lines.set(lines.size() - 1, above.as(Kind.HEADING, rule.startsWith("=") ? 1 : 2));
    }
  }

  boolean isInTable() {
    return kind == Kind.TABLE_ROW
        || (kind == Kind.RULE && (text.contains("|") || text.startsWith("+")));
  }

  /** Wikis separate header cells with two pipes. */
  private static List<Cell> cells(int number, int indent, String raw) {
    String row = raw.startsWith("||") && raw.endsWith("||") ? raw.replace("||", "|") : raw;
    int column = indent + (row.startsWith("|") ? 2 : 1);
    List<Cell> cells = new ArrayList<>();
    for (String cell : CELL_END.split(row.replaceAll("^\\||(?<!\\\\)\\|$", ""), -1)) {
      cells.add(new Cell(number, column, plain(cell.replace("\\|", "|").strip())));
      column += cell.length() + 1;
    }
    return cells;
  }

  private static String plain(String markdown) {
    if (markdown.length() > MAX_MARKUP_LENGTH || !MARKUP.matcher(markdown).find()) {
      return markdown;
    }
    PlainText text = new PlainText();
    // The prefix keeps "[14:32]: word" from being a link definition.
    INLINE.parse("x " + markdown).accept(text);
    return text.result.substring(1).strip();
  }

  private static final class PlainText extends AbstractVisitor {
    private final StringBuilder result = new StringBuilder();

    @Override
    public void visit(Text text) {
      result.append(text.getLiteral());
    }

    @Override
    public void visit(Code code) {
      result.append(code.getLiteral());
    }

    @Override
    public void visit(HtmlInline html) {
      String tag = html.getLiteral();
      if (!tag.matches("(?i)</?(b|i|em|strong|code|p|li)>")) {
        result.append(tag.matches("(?i)<br ?/?>") ? " " : tag);
      }
    }

    @Override
    public void visit(Link link) {
      int start = result.length();
      visitChildren(link);
      if (!result.substring(start).equals(link.getDestination())) {
        result.append(" (").append(link.getDestination()).append(')');
      }
    }
  }
}
