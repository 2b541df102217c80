package dev.skew.runs.document;

import dev.skew.kernel.text.LineWrap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes a document as text, for a terminal, a file or a pipe. */
public final class TerminalWriter implements Block.Handler<List<Text>> {
  private static final int INDENT = 2;
  private static final int NUMBER_WIDTH = "1. ".length();

  private final Printer printer;
  private final int margin;

  private TerminalWriter(Printer printer, int margin) {
    this.printer = printer;
    this.margin = margin;
  }

  public static void write(Document document, Printer printer) {
    List<String> opening = document.opening().lines(printer.columns(), printer::paint);
    Stream<String> blocks =
        document.blocks().stream()
            .flatMap(each -> afterEmptyLine(lines(each, printer)).stream())
            .map(printer::paint);
    Stream.concat(opening.stream(), blocks).dropWhile(String::isEmpty).forEach(printer::println);
  }

  /** Writes a block on its own. A section starts with an empty line. */
  public static void write(Block block, Printer printer) {
    lines(block, printer).stream().map(printer::paint).forEach(printer::println);
  }

  /** The lines of a block at the width of a printer, to which nothing is written. */
  public static List<Text> lines(Block block, Printer printer) {
    return block.isEmpty() ? List.of() : block.accept(new TerminalWriter(printer, 0));
  }

  /** The text for a file or a pipe. */
  public static String text(Document document) {
    return Printer.plainText(printer -> write(document, printer));
  }

  @Override
  public List<Text> onSection(Section section) {
    boolean isTitled = !section.is(Section.Option.UNTITLED_IN_TERMINAL);
    TerminalWriter content = isTitled ? new TerminalWriter(printer, margin + INDENT) : this;
    List<Text> lines = new ArrayList<>();
    section.blocks().forEach(each -> lines.addAll(each.accept(content)));
    if (isTitled && !lines.isEmpty()) {
      lines.add(0, line(0, Text.of(Tone.STRONG, section.title())));
    }
    return afterEmptyLine(lines);
  }

  @Override
  public List<Text> onParagraph(Paragraph paragraph) {
    return prose(0, paragraph.text(), INDENT);
  }

  @Override
  public List<Text> onItems(Items items) {
    List<Text> lines = new ArrayList<>();
    int number = 1;
    for (Items.Item item : items.items()) {
      lines.addAll(headline(items.style(), number++, item.text()));
      item.details().forEach(each -> lines.addAll(detail(items.style(), each)));
    }
    return lines;
  }

  private List<Text> headline(Items.Style style, int number, Text text) {
    return switch (style) {
      case BULLETS -> prose(0, Text.of("- ").then(text), INDENT);
      case NUMBERED, TASKS -> prose(0, Text.of(number + ". ").then(text), NUMBER_WIDTH + INDENT);
      case INDENTED -> prose(INDENT, text, 3 * INDENT);
      case LINES -> List.of(line(0, text));
      case DIAGNOSTICS -> List.of(Text.EMPTY, text.printable());
    };
  }

  private List<Text> detail(Items.Style style, Text text) {
    return switch (style) {
      case BULLETS, INDENTED -> prose(2 * INDENT, text, 3 * INDENT);
      case NUMBERED -> List.of(line(NUMBER_WIDTH, text));
      case TASKS ->
          text.spans().stream().allMatch(Text.Span::isCode)
              ? List.of(line(NUMBER_WIDTH, text))
              : prose(NUMBER_WIDTH, text, NUMBER_WIDTH + INDENT);
      case LINES -> List.of(line(INDENT, text));
      case DIAGNOSTICS -> new TerminalWriter(printer, 2 * INDENT).prose(0, text, INDENT);
    };
  }

  @Override
  public List<Text> onTable(Table table) {
    return new TerminalTable(table, margin, printer).lines();
  }

  @Override
  public List<Text> onCode(Code code) {
    return code.lines().stream().map(each -> line(0, Text.of(each))).toList();
  }

  @Override
  public List<Text> onFigure(Figure figure) {
    return figure.drawing().lines(printer.fullWidth() - margin).stream()
        .map(each -> line(0, each).stripTrailing())
        .toList();
  }

  private Text line(int indent, Text text) {
    return text.printable().indented(margin + indent);
  }

  private List<Text> prose(int indent, Text text, int hangingIndent) {
    return text.indented(margin + indent)
        .wrapped(LineWrap.width(printer.columns()), margin + hangingIndent);
  }

  private static List<Text> afterEmptyLine(List<Text> lines) {
    return lines.isEmpty() || lines.get(0).isEmpty()
        ? lines
        : Stream.concat(Stream.of(Text.EMPTY), lines.stream()).toList();
  }
}
