package dev.skew.alerts.report;

import dev.skew.kernel.text.Opening;
import dev.skew.runs.page.MarkdownText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A tuning report as a pull request comment in GitHub's Markdown. */
final class TuneMarkdown {
  /** GitHub refuses a comment of more than 65,536 characters. */
  private static final int MAX_CHARACTERS = 60_000;

  private static final int MAX_SECTION_CHARACTERS = 20_000;
  private static final int MAX_CELL_CHARACTERS = 500;
  private static final String CUT = "\nThe rest is in the text and HTML reports.\n";

  private static final Pattern SPECIAL = Pattern.compile("[\\\\`*_\\[\\]|~$!#]");

  /** What would notify someone, or link to an issue, a site or an emoji. */
  private static final Pattern LINK =
      Pattern.compile("(?i)@|#(?=\\d)|:(?=[/a-z])|www(?=\\.)|gh(?=-\\d)");

  private final StringBuilder text = new StringBuilder();

  private TuneMarkdown() {}

  static String of(TuneReport report, TuneSections content) {
    TuneMarkdown page = new TuneMarkdown();
    List<String> summary = TuneSummary.of(report);
    page.text.append("## Alert rules: ").append(escaped(report.title())).append("\n\n");
    page.text.append("**").append(escaped(summary.get(0))).append("**\n\n");
    summary.stream()
        .skip(1)
        .forEach(line -> page.text.append("- ").append(escaped(line)).append('\n'));
    page.actions(content.opening());
    content.answer(true).forEach(each -> page.add("\n### %s\n", each, ""));
    content
        .brief()
        .forEach(each -> page.add("\n<details><summary>%s</summary>\n", each, "\n</details>\n"));
    return page.text.toString();
  }

  private void actions(Opening opening) {
    if (opening.hasActions()) {
      text.append("\n### ").append(Opening.HEADING).append("\n\n");
    }
    for (Opening.Action each : opening.actions()) {
      String command = each.hasCommand() ? " " + MarkdownText.code(each.command()) : "";
      append(List.of("- " + escaped(each.text()) + command + "\n"), MAX_SECTION_CHARACTERS);
    }
  }

  private void add(String heading, TuneSection section, String end) {
    int limit = Math.min(MAX_CHARACTERS, text.length() + MAX_SECTION_CHARACTERS);
    text.append(heading.formatted(section.title()));
    boolean isComplete = append(table(section), limit);
    for (String each : section.paragraphs()) {
      isComplete = isComplete && append(List.of(paragraph(each)), limit);
    }
    if (isComplete && !section.code().isEmpty()) {
      String fence = "`".repeat(Math.max(3, 1 + longestBackticks(section.code())));
      text.append('\n').append(fence).append("yaml\n");
      isComplete = append(section.code().stream().map(line -> line + "\n").toList(), limit);
      text.append(fence).append('\n');
    }
    text.append(isComplete ? "" : CUT).append(end);
  }

  /** Appends the parts that fit, and returns whether all did. */
  private boolean append(List<String> parts, int limit) {
    for (String each : parts) {
      if (text.length() + each.length() > limit) {
        return false;
      }
      text.append(each);
    }
    return true;
  }

  private static String paragraph(String line) {
    return line.startsWith(" ") ? "- " + escaped(line.strip()) + "\n" : "\n" + escaped(line) + "\n";
  }

  private static List<String> table(TuneSection section) {
    List<String> lines = new ArrayList<>();
    if (!section.rows().isEmpty()) {
      int columns = section.rows().get(0).size();
      List<String> heading =
          section.columns().isEmpty() ? Collections.nCopies(columns, "") : section.columns();
      lines.add("\n" + row(heading) + "|" + " --- |".repeat(columns) + "\n");
      section.rows().forEach(each -> lines.add(row(each)));
    }
    return lines;
  }

  private static String row(List<String> cells) {
    return cells.stream()
        .map(TuneMarkdown::escaped)
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  private static int longestBackticks(List<String> lines) {
    return Pattern.compile("`+")
        .matcher(String.join("\n", lines))
        .results()
        .mapToInt(each -> each.group().length())
        .max()
        .orElse(0);
  }

  /** One line that is displayed as it is written. A zero-width space breaks each automatic link. */
  static String escaped(String text) {
    String line =
        text.codePoints()
            .limit(MAX_CELL_CHARACTERS)
            .map(each -> Character.isISOControl(each) ? ' ' : each)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .append(text.codePointCount(0, text.length()) > MAX_CELL_CHARACTERS ? "..." : "")
            .toString();
    String unlinked = LINK.matcher(line).replaceAll("$0\u200b");
    return SPECIAL
        .matcher(unlinked)
        .replaceAll("\\\\$0")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replaceFirst("^(\\d*)([-+=.)])", "$1\\\\$2");
  }
}
