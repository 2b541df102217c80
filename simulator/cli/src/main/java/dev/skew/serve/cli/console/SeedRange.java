package dev.skew.serve.cli.console;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** An inclusive range of seeds. */
public record SeedRange(long first, long last) {

  static final long MAX_COUNT = 1_000_000;

  private static final Pattern FORM = Pattern.compile("(-?\\d{1,18})\\.\\.(-?\\d{1,18})");

  public long count() {
    return last - first + 1;
  }

  /** Reads {@code 1..200}. */
  public static SeedRange parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new TypeConversionException("'" + text + "' is not a seed range such as 1..200");
    }
    SeedRange range =
        new SeedRange(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
    if (range.count() < 1) {
      throw new TypeConversionException(
          "'" + text + "' ends before it starts; use " + range.last + ".." + range.first);
    }
    if (range.count() > MAX_COUNT) {
      throw new TypeConversionException(
          "'" + text + "' has " + range.count() + " seeds; the limit is " + MAX_COUNT);
    }
    return range;
  }
}
