package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** {@code column} and {@code paste}. */
final class Tabulating {

  static final ToolSpec COLUMN =
      Invocation.tool(
          "column",
          "align columns",
          "column -t [-s SEPARATORS] [-o TEXT] [-N NAME,...] [FILE...]\n",
          Options.gnu("column")
              .flags("-t --table")
              .values("-s --separator", "-o --output-separator", "-N --table-columns")
              .unsupported("-c -d -e -E -H -J -l -L -n -O -R -T -W -x --json"),
          Tabulating::column);

  static final ToolSpec PASTE =
      Invocation.tool(
          "paste",
          "join lines",
          "paste [-s] [-d DELIMITERS] [FILE...]\n",
          Options.gnu("paste").flags("-s --serial").values("-d --delimiters").unsupported("-z"),
          Tabulating::paste);

  private Tabulating() {}

  private static void column(Invocation io, Arguments args) {
    if (!args.has("-t")) {
      throw ToolException.unsupported("column without -t");
    }
    String separators = args.value("-s", "");
    List<List<String>> rows = new ArrayList<>();
    args.value("-N").ifPresent(names -> rows.add(Lines.split(names, ",")));
    io.lines(args.operands()).stream()
        .filter(line -> !line.isBlank())
        .forEach(line -> rows.add(cells(line, separators)));
    int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    String gap = args.value("-o", "  ");
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        String cell = i < row.size() ? row.get(i) : "";
        io.print(
            cell + (i + 1 < widths.length ? " ".repeat(widths[i] - cell.length()) + gap : "\n"));
      }
    }
  }

  private static List<String> cells(String line, String separators) {
    if (separators.isEmpty()) {
      return Lines.words(line);
    }
    String marked = line;
    for (int i = 0; i < separators.length(); i++) {
      marked = marked.replace(separators.charAt(i), '\n');
    }
    return Lines.split(marked, "\n");
  }

  private static void paste(Invocation io, Arguments args) {
    String delimiters = Escapes.expand(args.value("-d", "\t"));
    List<Iterator<String>> columns = new ArrayList<>();
    Map<String, Iterator<String>> shared = new HashMap<>();
    for (Invocation.Source source : io.sources(args.operands(), 1)) {
      Iterator<String> lines = source.lines().iterator();
      columns.add(source.name().equals("-") ? shared.computeIfAbsent("-", name -> lines) : lines);
    }
    if (args.has("-s")) {
      for (Iterator<String> column : columns) {
        List<String> cells = new ArrayList<>();
        column.forEachRemaining(cells::add);
        io.println(joined(cells, delimiters));
      }
    }
    while (columns.stream().anyMatch(Iterator::hasNext)) {
      io.budget().spend(columns.size());
      io.println(
          joined(columns.stream().map(c -> c.hasNext() ? c.next() : "").toList(), delimiters));
    }
  }

  /** Cycles through the delimiters; {@code \0} means none. */
  private static String joined(List<String> cells, String delimiters) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      char delimiter =
          i == 0 || delimiters.isEmpty() ? 0 : delimiters.charAt((i - 1) % delimiters.length());
      out.append(delimiter == 0 ? "" : String.valueOf(delimiter)).append(cells.get(i));
    }
    return out.toString();
  }
}
