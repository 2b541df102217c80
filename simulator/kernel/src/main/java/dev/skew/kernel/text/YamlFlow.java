package dev.skew.kernel.text;

import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Writes a YAML mapping on one line, as in <code>{ role: client, count: 2 }</code>. */
public final class YamlFlow extends YamlEntries<YamlFlow> {

  private static final Pattern INDICATOR = Pattern.compile("[,\\[\\]{}]");

  private final StringJoiner entries = new StringJoiner(", ", "{ ", " }");

  @Override
  YamlFlow add(String key, String source) {
    entries.add(scalar(key) + ": " + source);
    return this;
  }

  @Override
  String scalar(String text) {
    return flowScalar(text);
  }

  static String flowScalar(String text) {
    return INDICATOR.matcher(text).find() ? YamlText.quoted(text) : YamlText.scalar(text);
  }

  @Override
  public String toString() {
    return entries.toString();
  }
}
