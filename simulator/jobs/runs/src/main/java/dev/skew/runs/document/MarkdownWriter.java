package dev.skew.runs.document;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.LineWrap;
import dev.skew.kernel.text.Opening;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a document as GitHub Flavored Markdown. */
public final class MarkdownWriter implements Block.Handler<MarkdownWriter.Fragment> {
  /** GitHub refuses a comment of more than 65,536 characters. */
  private static final int MAX_COMMENT_CHARACTERS = 60_000;

  private static final int MAX_SECTION_CHARACTERS = 20_000;
  private static final int MAX_SPAN_CHARACTERS = 500;
  private static final String CUT = "\nThe rest is in the text and HTML reports.\n";

  /** What would notify someone, or link to an issue, a site or an emoji. */
  private static final Pattern AUTOLINK =
      Pattern.compile("(?i)@|#(?=\\d)|:(?=[/a-z])|www(?=\\.)|gh(?=-\\d)");

  /** What would start a list or underline a heading at the start of a line. */
  private static final Pattern BLOCK_MARKER = Pattern.compile("^(\\d*)([-+=.)])");

  /** Markdown that stays well-formed if its last parts are left out. */
  public record Fragment(String start, List<Fragment> parts, String end) {
    private static Fragment line(String markdown) {
      return new Fragment(markdown + "\n", List.of(), "");
    }

    private static Fragment lines(String start, Stream<String> lines, String end) {
      return new Fragment(start, lines.map(Fragment::line).toList(), end);
    }

    /** Appends the parts that fit, and returns whether all did. */
    private boolean appendTo(StringBuilder text, int limit) {
      if (text.length() + start.length() + end.length() > limit) {
        return false;
      }
      text.append(start);
      boolean isComplete = true;
      for (Fragment part : parts) {
        isComplete = isComplete && part.appendTo(text, limit - end.length());
      }
      text.append(end);
      return isComplete;
    }
  }

  private static final Fragment NOTHING = new Fragment("", List.of(), "");

  private final boolean isComment;
  private final int headingLevel;

  private MarkdownWriter(boolean isComment, int headingLevel) {
    this.isComment = isComment;
    this.headingLevel = headingLevel;
  }

  /** The whole document, for a file or a wiki. */
  public static String page(Document document) {
    StringBuilder text = new StringBuilder();
    new MarkdownWriter(/* isComment= */ false, 1)
        .fragments(document)
        .forEach(each -> each.appendTo(text, Integer.MAX_VALUE));
    return text.toString();
  }

  /** A pull request comment, which folds details, fits GitHub's limit and notifies no one. */
  public static String comment(Document document) {
    StringBuilder text = new StringBuilder();
    for (Fragment each : new MarkdownWriter(/* isComment= */ true, 2).fragments(document)) {
      int limit = Math.min(MAX_COMMENT_CHARACTERS, text.length() + MAX_SECTION_CHARACTERS);
      if (!each.appendTo(text, limit)) {
        text.append(CUT);
        if (limit == MAX_COMMENT_CHARACTERS) {
          break;
        }
      }
    }
    return text.toString();
  }

  private List<Fragment> fragments(Document document) {
    List<Fragment> fragments = new ArrayList<>();
    fragments.add(
        new Fragment(heading(document.title()), content(summary(document.opening())), ""));
    fragments.addAll(content(List.of(document.actions())));
    fragments.addAll(content(document.blocks()));
    return fragments;
  }

  /** Emphasized results are paragraphs, and the results between them are lists. */
  private static List<Block> summary(Opening opening) {
    List<Block> blocks = new ArrayList<>();
    List<String> plain = new ArrayList<>();
    for (Opening.Result each : opening.results()) {
      if (each.isEmphasized()) {
        blocks.addAll(List.of(Items.of(plain), Paragraph.of(Tone.STRONG, each.text())));
        plain.clear();
      } else if (!each.text().isBlank()) {
        plain.add(each.text());
      }
    }
    blocks.add(Items.of(plain));
    return blocks;
  }

  private List<Fragment> content(List<Block> blocks) {
    MarkdownWriter nested = new MarkdownWriter(isComment, headingLevel + 1);
    return blocks.stream()
        .filter(each -> !each.isEmpty())
        .map(each -> each.accept(nested))
        .filter(each -> !each.equals(NOTHING))
        .toList();
  }

  @Override
  public Fragment onSection(Section section) {
    List<Fragment> content = content(section.blocks());
    if (content.isEmpty()) {
      return NOTHING;
    }
    if (isComment && section.is(Section.Option.FOLDED)) {
      String title = HtmlTemplates.escaped(forComment(ControlCharacters.toSpaces(section.title())));
      return new Fragment(
          "\n<details><summary>" + title + "</summary>\n", content, "\n</details>\n");
    }
    return new Fragment("\n" + heading(section.title()), content, "");
  }

  private String heading(String title) {
    return "#".repeat(headingLevel) + " " + escaped(title) + "\n";
  }

  @Override
  public Fragment onParagraph(Paragraph paragraph) {
    return Fragment.line("\n" + line(paragraph.text()));
  }

  @Override
  public Fragment onItems(Items items) {
    List<String> lines = new ArrayList<>();
    for (Items.Item item : items.items()) {
      lines.add("- " + line(item.text()));
      item.details().forEach(each -> lines.add("  - " + line(each)));
    }
    return Fragment.lines("\n", lines.stream(), "");
  }

  @Override
  public Fragment onTable(Table table) {
    List<String> columns =
        table.columns().isEmpty() ? Collections.nCopies(table.width(), "") : table.columns();
    String header = "\n" + row(Text.all(columns)) + "\n|" + " --- |".repeat(table.width()) + "\n";
    List<String> lines = new ArrayList<>();
    for (Table.Row row : table.rows()) {
      lines.add(row(row.cells()));
      row.notes().forEach(each -> lines.add(row(List.of(each))));
    }
    return Fragment.lines(header, lines.stream(), "");
  }

  private String row(List<Text> cells) {
    return cells.stream().map(this::cell).collect(Collectors.joining(" | ", "| ", " |"));
  }

  /** A pipe ends a cell even inside a code span, so code that has one is written as text. */
  private String cell(Text text) {
    return text.spans().stream()
        .map(each -> each.text().contains("|") ? escaped(each.text()) : span(each))
        .collect(Collectors.joining());
  }

  @Override
  public Fragment onCode(Code code) {
    String fence = MarkdownText.delimiter(String.join("\n", code.lines()), 3);
    return Fragment.lines(
        "\n" + fence + code.language() + "\n",
        code.lines().stream().map(ControlCharacters::toSpaces),
        fence + "\n");
  }

  @Override
  public Fragment onFigure(Figure figure) {
    List<String> lines =
        figure.drawing().lines(LineWrap.COLUMNS).stream().map(Text::plain).toList();
    return lines.isEmpty() ? NOTHING : onCode(new Code("text", lines));
  }

  private String line(Text text) {
    String markdown = text.spans().stream().map(this::span).collect(Collectors.joining());
    return BLOCK_MARKER.matcher(markdown.strip()).replaceFirst("$1\\\\$2");
  }

  private String span(Text.Span span) {
    if (span.isCode()) {
      return MarkdownText.code(span.text());
    }
    String text = escaped(span.text());
    // Emphasis cannot start or end with a space.
    return span.tone() == Tone.STRONG ? text.replaceFirst("\\S(.*\\S)?", "**$0**") : text;
  }

  private String escaped(String text) {
    return MarkdownText.escape(isComment ? forComment(text) : text);
  }

  /** Shortens long text, and breaks each automatic link with a zero-width space. */
  private static String forComment(String text) {
    boolean isLong = text.codePointCount(0, text.length()) > MAX_SPAN_CHARACTERS;
    String shown =
        isLong ? text.substring(0, text.offsetByCodePoints(0, MAX_SPAN_CHARACTERS)) + "..." : text;
    return AUTOLINK.matcher(shown).replaceAll("$0\u200b");
  }
}
