package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.text.Invocation.Source;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code wc} and {@code uniq}. */
final class Counting {

  static final ToolSpec WC =
      Invocation.tool(
          "wc",
          "count lines, words and bytes",
          "wc [-lwmc] [FILE...]\n",
          Options.gnu("wc")
              .flags("-l --lines", "-w --words", "-m --chars", "-c --bytes")
              .unsupported("-L --max-line-length"),
          Counting::wc);

  static final ToolSpec UNIQ =
      Invocation.tool(
          "uniq",
          "merge or count repeated lines",
          "uniq [-cdui] [-f FIELDS] [-s CHARS] [-w CHARS] [FILE]\n",
          Options.gnu("uniq")
              .flags("-c --count", "-d --repeated", "-u --unique", "-i --ignore-case")
              .values("-f --skip-fields", "-s --skip-chars", "-w --check-chars")
              .unsupported("-D -z --all-repeated --group"),
          Counting::uniq);

  private static final Pattern FIELD = Pattern.compile("\\G\\s*+\\S++");

  private Counting() {}

  private static void wc(Invocation io, Arguments args) {
    List<String> requested = Stream.of("-l", "-w", "-m", "-c").filter(args::has).toList();
    List<String> columns = requested.isEmpty() ? List.of("-l", "-w", "-c") : requested;
    List<Source> sources = io.sources(args.operands(), 1);
    boolean hasTotal = args.operands().size() > 1;
    int width = 1;
    if (hasTotal || columns.size() > 1) {
      boolean readsPipe = sources.stream().anyMatch(each -> each.name().equals("-"));
      width = Math.max(readsPipe ? 7 : 1, Long.toString(count(sources, "-c")).length());
    }
    for (Source source : sources) {
      String name = args.operands().isEmpty() ? "" : " " + source.name();
      io.println(row(List.of(source), columns, width) + name);
    }
    if (hasTotal) {
      io.println(row(sources, columns, width) + " total");
    }
  }

  private static String row(List<Source> sources, List<String> columns, int width) {
    return columns.stream()
        .map(column -> Lines.padLeft(count(sources, column), width))
        .collect(Collectors.joining(" "));
  }

  /** Builds no list of words, which would cost far more than reading the text is charged. */
  private static long countWords(String text) {
    long words = 0;
    boolean wasBlank = true;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean isBlank = c == ' ' || (c >= '\t' && c <= '\r');
      words += wasBlank && !isBlank ? 1 : 0;
      wasBlank = isBlank;
    }
    return words;
  }

  private static long count(List<Source> sources, String column) {
    return sources.stream()
        .map(Source::text)
        .mapToLong(
            text ->
                switch (column) {
                  case "-l" -> text.chars().filter(c -> c == '\n').count();
                  case "-w" -> countWords(text);
                  case "-m" -> text.codePoints().count();
                  default -> Lines.bytes(text).length;
                })
        .sum();
  }

  private static void uniq(Invocation io, Arguments args) throws OptionException {
    if (args.operands().size() > 2) {
      throw args.error("extra operand '" + args.operand(2) + "'");
    }
    List<String> lines = io.lines(args.operands().stream().limit(1).toList());
    UnaryOperator<String> key = key(args);
    StringBuilder out = new StringBuilder();
    int start = 0;
    while (start < lines.size()) {
      String first = key.apply(lines.get(start));
      int end = start + 1;
      while (end < lines.size() && key.apply(lines.get(end)).equals(first)) {
        end++;
      }
      if (!args.has(end - start == 1 ? "-d" : "-u")) {
        out.append(args.has("-c") ? Lines.padLeft(end - start, 7) + " " : "");
        out.append(lines.get(start)).append('\n');
      }
      start = end;
    }
    io.write(args.operands().size() == 2 ? args.operand(1) : "/dev/stdout", out.toString(), false);
  }

  private static UnaryOperator<String> key(Arguments args) throws OptionException {
    long fields = args.number("-f", 0);
    long skipped = Math.min(args.number("-s", 0), Integer.MAX_VALUE);
    long width = Math.min(args.number("-w", Integer.MAX_VALUE), Integer.MAX_VALUE);
    if (fields < 0 || skipped < 0 || width < 0) {
      throw args.error("the values of -f, -s and -w must not be negative");
    }
    boolean ignoresCase = args.has("-i");
    return line -> {
      int afterFields =
          FIELD.matcher(line).results().limit(fields).mapToInt(MatchResult::end).max().orElse(0);
      int from = (int) Math.min(line.length(), afterFields + skipped);
      String key = line.substring(from, (int) Math.min(line.length(), from + width));
      return ignoresCase ? key.toLowerCase(Locale.ROOT) : key;
    };
  }
}
