package dev.skew.system.etcd;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax of an {@code EnvironmentFile=}, as systemd 252 reads it. */
final class EnvironmentFile {

  private static final String COMMENT = "[#;](?:\\\\.|[^\r\n])*+";

  /** A quote that is not closed extends to the end of the file. */
  private static final Pattern QUOTED =
      Pattern.compile("(?s)[ \t]*+(?:'[^']*+'?|\"(?:\\\\.|[^\"])*+\"?)");

  /** After the first unquoted character, quotes and {@code #} are part of the value. */
  private static final String BARE = "(?:[ \t]*+(?:\\\\.|[^ \t\r\n]))*+";

  /** A comment, or a line with the groups name, quoted parts and remainder. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?s)[ \t]*+(?:%s|([^\r\n][^=\r\n]*+)(?:=((?:%s)*+)[ \t]*+(%s))?)[ \t]*+\r?\n?"
              .formatted(COMMENT, QUOTED, BARE));

  private EnvironmentFile() {}

  /** The last assignment wins; one with an invalid name, as after {@code export}, is ignored. */
  static Map<String, String> variables(String text) {
    Map<String, String> variables = new LinkedHashMap<>();
    ENTRY
        .matcher(text)
        .results()
        .filter(entry -> name(entry).matches("[A-Za-z_]\\w*"))
        .forEach(entry -> variables.put(name(entry), value(entry)));
    return variables;
  }

  /** Replaces the assignments of a variable by one at the end. The value needs no escapes. */
  static String with(String text, String name, String value) {
    String others = ENTRY.matcher(text).replaceAll(entry -> name(entry).equals(name) ? "" : "$0");
    String separator = others.isEmpty() || others.endsWith("\n") ? "" : "\n";
    return others + separator + name + "=\"" + value + "\"\n";
  }

  /** Returns an empty string unless the entry is an assignment. */
  private static String name(MatchResult entry) {
    return entry.group(2) == null ? "" : entry.group(1).trim();
  }

  private static String value(MatchResult entry) {
    return QUOTED
            .matcher(entry.group(2))
            .replaceAll(part -> Matcher.quoteReplacement(unquote(part.group().stripLeading())))
        + entry.group(3).replaceAll("(?s)\\\\(?:[\r\n]|(.)|\\z)", "$1");
  }

  private static String unquote(String part) {
    return part.startsWith("'")
        ? part.replace("'", "")
        : part.replaceAll("\\\\(?:\n|([\"\\\\`$]))|\"", "$1");
  }
}
