package dev.skew.incidents.read;

import dev.skew.incidents.read.PostmortemLine.Emphasis;
import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.kernel.text.Timestamp;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.select.NodeFilter;

/**
 * Converts a page saved from a wiki to the lines of a postmortem. Nothing that it refers to is
 * loaded. Blocks that share a line of the file get consecutive numbers.
 */
final class HtmlPage implements NodeFilter {
  static final int MAX_TAGS = 200_000;

  private static final Pattern DOCUMENT =
      Pattern.compile(
          "(?is)\\s*+(<\\?xml[^>]*+>\\s*+)?(<!--.*?-->\\s*+){0,3}<(!doctype html|html|head|body|meta)\\b");
  private static final Pattern FRAGMENT =
      Pattern.compile("(?i)\\s*<(h[1-6]|p|div|table|ul|ol|article|main)[ >]");
  private static final Pattern MARKDOWN = Pattern.compile("\n(#+|[-*]) ");

  /** The content in Confluence, MediaWiki and other pages. */
  private static final List<String> CONTENT =
      List.of("#main-content", "#mw-content-text", "main", "body");

  private static final String NOT_CONTENT =
      "script, style, noscript, template, svg, nav, footer, button, del, s, [hidden], #toc, .toc,"
          + " .toc-macro, .mw-editsection, sup.reference, .printfooter";
  private static final Set<String> BLOCKS =
      Set.of(
          "p div li ul ol dl dt dd h1 h2 h3 h4 h5 h6 br hr table tr td th caption pre blockquote section article header details summary figure"
              .split(" "));

  /** Google Docs has no nested lists, and puts the depth in a class. */
  private static final Pattern LIST_DEPTH = Pattern.compile("lst-kix_\\w+-(\\d)\\b");

  private static final Pattern SPACES = Pattern.compile("[\\s\u00a0\u202f\u200b]+");
  private static final int MAX_COLUMNS = 50;

  private final List<PostmortemLine> lines = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private final int firstLine;
  private final int lastLine;
  private Kind kind = Kind.TEXT;
  private int level;
  private int depth;
  private int sourceLine;
  private int number;
  private int boldDepth;
  private Emphasis emphasis = Emphasis.NONE;

  private HtmlPage(int firstLine, int lastLine) {
    this.firstLine = firstLine;
    this.lastLine = lastLine;
  }

  static boolean isTooLarge(String html) {
    return html.chars().filter(each -> each == '<').count() > MAX_TAGS;
  }

  static boolean isHtml(String file) {
    String text = file.substring(bodyStart(file));
    String head = text.substring(0, Math.min(text.length(), 4_000));
    return DOCUMENT.matcher(head).lookingAt()
        || (FRAGMENT.matcher(head).lookingAt()
            && text.endsWith(">")
            && !MARKDOWN.matcher(text).find());
  }

  /** The index after the front matter, which the source of a static site has. */
  private static int bodyStart(String file) {
    int start = 0;
    for (int line = PostmortemLine.frontMatterLength(file); line > 0; line--) {
      start = file.indexOf('\n', start) + 1;
    }
    return start;
  }

  /** Converts a whole file. */
  static List<PostmortemLine> split(String file) {
    int start = bodyStart(file);
    List<PostmortemLine> all = new ArrayList<>(PostmortemLine.split(file.substring(0, start)));
    all.addAll(split(file.substring(start), all.size() + 1, Integer.MAX_VALUE));
    return all;
  }

  /** Converts a page or a part of one, and numbers its lines within the given range. */
  static List<PostmortemLine> split(String html, int firstLine, int lastLine) {
    Document document = Jsoup.parse(html, Parser.htmlParser().setTrackPosition(true));
    String title = document.title();
    document.select(NOT_CONTENT).remove();
    for (Element time : document.select("time")) {
      // Notion writes "@March 5, 2024", and Confluence can leave the element empty.
      time.text(time.hasText() ? time.text().replaceFirst("^@", "") : time.attr("datetime"));
    }
    for (Element link : document.select("a[href^=http]")) {
      if (link.hasText()
          && !link.text().startsWith("http")
          && link.closest("h1, h2, h3, h4, h5, h6") == null
          && Timestamp.parse(link.text()).isEmpty()) {
        link.appendText(" (" + link.attr("href") + ")");
      }
    }
    Element content =
        CONTENT.stream()
            .map(document::selectFirst)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(document);
    HtmlPage page = new HtmlPage(firstLine, lastLine);
    if (!title.isEmpty()) {
      page.add(1, Kind.METADATA, "title: " + title, List.of());
    }
    content.filter(page);
    page.end();
    return page.lines;
  }

  @Override
  public FilterResult head(Node node, int treeDepth) {
    if (node instanceof TextNode words) {
      append(words);
    } else if (node instanceof Element element) {
      String tag = element.normalName();
      if (BLOCKS.contains(tag)) {
        end();
      }
      if (tag.equals("pre")) {
        int line = lineOf(element);
        for (String code : element.wholeText().lines().toList()) {
          add(line++, code.isBlank() ? Kind.BLANK : Kind.CODE, code.strip(), List.of());
        }
        return FilterResult.SKIP_ENTIRELY;
      }
      // Other tables only lay out the page.
      if (tag.equals("table") && element.selectFirst("td table, td h1, td h2, td h3") == null) {
        addTable(element);
        return FilterResult.SKIP_ENTIRELY;
      }
      nest(element, 1);
      if (tag.matches("h[1-6]|li")) {
        kind = tag.equals("li") ? Kind.ITEM : Kind.HEADING;
        level = tag.equals("li") ? 0 : tag.charAt(1) - '0';
      }
    }
    return FilterResult.CONTINUE;
  }

  @Override
  public FilterResult tail(Node node, int treeDepth) {
    if (node instanceof Element element) {
      String tag = element.normalName();
      if (BLOCKS.contains(tag) && !tag.equals("br")) {
        end();
        kind = Kind.TEXT;
        if (depth == 0) {
          add(0, Kind.BLANK, "", List.of());
        }
      }
      nest(element, -1);
    }
    return FilterResult.CONTINUE;
  }

  private void nest(Element element, int step) {
    if (element.nameIs("ul") || element.nameIs("ol")) {
      Matcher flat = LIST_DEPTH.matcher(element.className());
      depth += step * (flat.find() ? Integer.parseInt(flat.group(1)) + 1 : 1);
    } else if (element.nameIs("b") || element.nameIs("strong")) {
      boldDepth += step;
    }
  }

  private void append(TextNode words) {
    String whole = words.getWholeText();
    String added = SPACES.matcher(whole).replaceAll(" ");
    if (text.isEmpty() && added.isBlank()) {
      return;
    }
    if (text.isEmpty()) {
      String space = whole.substring(0, whole.length() - whole.stripLeading().length());
      sourceLine = lineOf(words) + (int) space.chars().filter(each -> each == '\n').count();
      emphasis = boldDepth > 0 ? Emphasis.WHOLE : Emphasis.NONE;
    } else if (emphasis == Emphasis.WHOLE && boldDepth == 0 && !added.matches("[: ]*")) {
      emphasis = Emphasis.START;
    }
    text.append(added);
  }

  private void end() {
    if (!text.isEmpty()) {
      add(sourceLine, kind, SPACES.matcher(text).replaceAll(" ").strip(), List.of());
      kind = Kind.TEXT;
    }
    text.setLength(0);
    emphasis = Emphasis.NONE;
  }

  /** A cell that spans rows is repeated in each of them. */
  private void addTable(Element table) {
    String[] above = new String[MAX_COLUMNS];
    int[] rowsLeft = new int[MAX_COLUMNS];
    for (Element row : table.select("tr")) {
      int line = next(lineOf(row));
      List<Cell> cells = new ArrayList<>();
      Iterator<Element> own = row.children().iterator();
      int spanned = 0;
      for (int i = 0; i < MAX_COLUMNS && (own.hasNext() || rowsLeft[i] > 0); i++) {
        if (spanned > 0) {
          spanned--;
          above[i] = "";
        } else if (rowsLeft[i] > 0) {
          rowsLeft[i]--;
        } else {
          Element cell = own.next();
          above[i] = SPACES.matcher(cell.text()).replaceAll(" ").strip();
          rowsLeft[i] = span(cell, "rowspan") - 1;
          spanned = span(cell, "colspan") - 1;
        }
        cells.add(new Cell(line, 1, above[i]));
      }
      if (!cells.isEmpty()) {
        String joined = cells.stream().map(Cell::text).collect(Collectors.joining(" | "));
        add(line, Kind.TABLE_ROW, joined, cells);
      }
    }
    add(0, Kind.BLANK, "", List.of());
  }

  private static int span(Element cell, String name) {
    return cell.attr(name).matches("[1-9]\\d{0,3}") ? Integer.parseInt(cell.attr(name)) : 1;
  }

  private int lineOf(Node node) {
    return node.sourceRange().start().lineNumber() + firstLine - 1;
  }

  private int next(int line) {
    return Math.min(lastLine, Math.max(line, number + 1));
  }

  private void add(int line, Kind lineKind, String content, List<Cell> cells) {
    number = lineKind == Kind.BLANK ? number : next(line);
    int indent = 2 * Math.max(0, lineKind == Kind.ITEM ? depth - 1 : depth);
    int ownLevel = lineKind == Kind.HEADING ? level : 0;
    lines.add(
        new PostmortemLine(number, lineKind, ownLevel, indent, content, emphasis, cells, false));
  }
}
