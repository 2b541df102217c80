package dev.skew.system.mysql.client;

import dev.skew.observe.sql.SqlAnswer;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Queries;
import dev.skew.system.mysql.status.SystemTable;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How the MySQL client prints a result set outside its interactive mode.
 *
 * @param isRaw whether tabs, line feeds and backslashes stay unescaped in {@link Layout#TABS}
 */
record ResultFormat(Layout layout, boolean hasNames, boolean isRaw) {

  enum Layout {
    TABLE,
    TABS,
    VERTICAL
  }

  static final ResultFormat TABLE = new ResultFormat(Layout.TABLE, true, false);

  /** A pipe counts as one {@code --silent}. One selects tabs, and a second drops their header. */
  static ResultFormat of(Arguments args, boolean isTerminal) {
    int silence = args.values("-s").size() + (!isTerminal || args.has("-B") ? 1 : 0);
    Layout layout = layoutOf(args, silence);
    return new ResultFormat(
        layout, !args.has("-N") && !(layout == Layout.TABS && silence > 1), args.has("-r"));
  }

  private static Layout layoutOf(Arguments args, int silence) {
    if (args.has("-E")) {
      return Layout.VERTICAL;
    }
    return args.has("-t") || silence == 0 ? Layout.TABLE : Layout.TABS;
  }

  ResultFormat vertical(boolean keepsNames) {
    return new ResultFormat(Layout.VERTICAL, keepsNames, isRaw);
  }

  /** The format for values with line breaks, which a table cannot show. */
  ResultFormat multiline() {
    return layout == Layout.TABLE ? vertical(hasNames) : this;
  }

  /** An empty result prints nothing. */
  String text(SystemTable result) {
    if (result.rows().isEmpty()) {
      return "";
    }
    return switch (layout) {
      case TABLE -> table(result);
      case TABS -> tabs(result);
      case VERTICAL -> lines(result);
    };
  }

  private String tabs(SystemTable result) {
    StringBuilder text =
        new StringBuilder(hasNames ? String.join("\t", result.columns()) + "\n" : "");
    for (List<@Nullable Object> row : result.rows()) {
      text.append(row.stream().map(this::escaped).collect(Collectors.joining("\t"))).append('\n');
    }
    return text.toString();
  }

  private String escaped(@Nullable Object value) {
    String text = value == null ? "NULL" : value.toString();
    return isRaw ? text : text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n");
  }

  private String lines(SystemTable result) {
    StringBuilder text = new StringBuilder();
    String stars = "*".repeat(27);
    String label = hasNames ? "%" + Math.max(1, width(result)) + "s: " : "";
    for (int row = 0; row < result.rows().size(); row++) {
      text.append(stars + " " + (row + 1) + ". row " + stars + "\n");
      for (int i = 0; i < result.columns().size(); i++) {
        Object value = result.rows().get(row).get(i);
        text.append(label.formatted(result.columns().get(i)))
            .append(
                value == null ? "NULL" : value.toString().replaceAll("[\\p{Cntrl}&&[^\\n]]", " "))
            .append('\n');
      }
    }
    return text.toString();
  }

  private static int width(SystemTable result) {
    return result.columns().stream().mapToInt(String::length).max().orElse(0);
  }

  private String table(SystemTable result) {
    if (hasNames) {
      return Queries.text(answer(result, result.columns()));
    }
    String text = Queries.text(answer(result, Collections.nCopies(result.columns().size(), "")));
    return text.lines().skip(2).collect(Collectors.joining("\n", "", "\n"));
  }

  private static SqlAnswer answer(SystemTable result, List<String> names) {
    return new SqlAnswer(
        names.stream().map(name -> new SqlAnswer.Column(name, "VARCHAR")).toList(),
        List.copyOf(result.rows()),
        /* isCut= */ false,
        /* isVertical= */ false,
        List.of());
  }
}
