package dev.skew.system.mysql.client;

import dev.skew.system.mysql.status.SystemTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates a query from MySQL's dialect to that of the shell's SQL engine. */
record SqlDialect(SelectList server) {

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?i)(?<own>@@[\\w.]+|(?:version|connection_id|now|user|current_user|database|unix_timestamp|utc_timestamp)\\(\\))"
              + "|timestampdiff\\s*\\(\\s*(?<unit>\\w+)"
              + "|(?<elapsed>time_to_sec\\s*\\(\\s*timediff\\s*\\(\\s*(?<end>now\\(\\)|[\\w.]+)\\s*,\\s*(?<start>[\\w.]+)\\s*\\)\\s*\\))"
              + "|substring_index\\s*\\((?=[^(),]+,\\s*['\"][^'\"]+['\"]\\s*,\\s*1\\s*\\))"
              + "|(?<number>variable_value)(?=\\s*(?:[-+*/]|[<>]=?\\s*\\d))"
              + "|limit\\s+(?<offset>\\d+)\\s*,\\s*(?<count>\\d+)|\\w+");

  private static final Pattern SELECT =
      Pattern.compile("(?is)select\\s+(?:distinct\\s+)?(.*?)(?:\\sfrom\\s.*)?");

  String translate(String query) {
    StringBuilder out = new StringBuilder();
    Matcher token = TOKEN.matcher(query);
    for (int at = 0; at < query.length(); ) {
      int end = at + 1;
      if ("'\"`".indexOf(query.charAt(at)) >= 0) {
        end = SqlScript.endOfQuote(query, at);
        out.append(quoted(query.substring(at, end)));
      } else if (token.region(at, query.length()).lookingAt()) {
        end = token.end();
        out.append(word(token));
      } else {
        out.append(query.charAt(at));
      }
      at = end;
    }
    return out.toString();
  }

  /** In MySQL, double quotes enclose a string, and backticks a name. */
  private static String quoted(String text) {
    String content = SqlScript.unquote(text);
    if (text.startsWith("`")) {
      return '"' + content.replace("\"", "\"\"") + '"';
    }
    return content.equals(text)
        ? text
        : SystemTable.literal(content.replaceAll("\\\\(['\"\\\\])", "$1"));
  }

  private String word(Matcher token) {
    String word = token.group().toLowerCase(Locale.ROOT);
    if (token.group("own") != null) {
      String type = word.matches("(now|utc_timestamp)\\(\\)") ? "TIMESTAMP " : "";
      return "(" + type + SystemTable.literal(server.value(token.group(), 0)) + ")";
    }
    if (token.group("unit") != null) {
      return "date_sub('" + token.group("unit") + "'";
    }
    if (token.group("elapsed") != null) {
      return "date_sub('second', "
          + token.group("start")
          + ", "
          + translate(token.group("end"))
          + ")";
    }
    if (token.group("number") != null) {
      return "TRY_CAST(variable_value AS DOUBLE)";
    }
    if (token.group("offset") != null) {
      return "LIMIT " + token.group("count") + " OFFSET " + token.group("offset");
    }
    if (word.startsWith("substring_index") && word.endsWith("(")) {
      return "split_part(";
    }
    return word.equals("like") ? "ILIKE" : token.group();
  }

  /** Converts booleans to 1 and 0, because MySQL has no boolean type. */
  static List<@Nullable Object> row(List<@Nullable Object> given) {
    List<@Nullable Object> row = new ArrayList<>(given);
    row.replaceAll(cell -> cell instanceof Boolean holds ? (Object) (holds ? 1 : 0) : cell);
    return row;
  }

  /**
   * The titles of a result: MySQL repeats each item as it was typed, unless it has an alias.
   *
   * @param given the titles from the engine
   */
  static List<String> titles(String query, List<String> given) {
    Matcher select = SELECT.matcher(query);
    List<String> items = select.matches() ? SqlScript.items(select.group(1)) : List.of();
    List<String> titles = new ArrayList<>(given);
    if (items.size() == given.size() && items.stream().noneMatch(each -> each.endsWith("*"))) {
      for (int i = 0; i < items.size(); i++) {
        String item = items.get(i);
        boolean isName = item.matches("[\\w.`]+") && !item.matches("[\\d.]+");
        boolean hasAlias = SelectList.alias(item).filter(given.get(i)::equals).isPresent();
        if (hasAlias) {
          titles.set(i, given.get(i));
        } else if (isName) {
          titles.set(i, item.replaceAll(".*\\.|`", ""));
        } else {
          titles.set(i, item);
        }
      }
    }
    return titles;
  }
}
