package dev.skew.system.host.tools;

import com.google.errorprone.annotations.FormatMethod;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formatting and parsing helpers for the host tools. */
final class Text {

  /** The placeholder for a value that is not simulated. */
  static final String UNKNOWN = "-";

  private Text() {}

  @FormatMethod
  static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  /** Lines with a final newline each. */
  static String lines(Stream<String> lines) {
    return lines.map(line -> line + "\n").collect(Collectors.joining());
  }

  /** A number in a range, or a usage error. */
  static double number(Arguments args, String text, double min, double max) throws OptionException {
    if (!text.matches("\\d{1,9}(\\.\\d*)?|\\.\\d+")
        || Double.parseDouble(text) < min
        || Double.parseDouble(text) > max) {
      throw args.error(
          "invalid argument: '"
              + text
              + "': expected "
              + Quantities.number(min)
              + " to "
              + Quantities.number(max));
    }
    return Double.parseDouble(text);
  }

  static Duration seconds(double seconds) {
    return Duration.ofNanos(Math.round(seconds * 1e9));
  }

  /** A regular expression, which runs in linear time. */
  static Predicate<String> pattern(Arguments args, String expression) throws OptionException {
    try {
      Pattern pattern = Pattern.compile(expression);
      return text -> pattern.matcher(text).find();
    } catch (PatternSyntaxException e) {
      throw args.error("invalid pattern: " + e.getDescription());
    }
  }

  /** Matches a pattern with the wildcards {@code *} and {@code ?}. */
  static boolean matchesGlob(String glob, String text) {
    return Pattern.matches(Pattern.quote(glob).replace("\\*", ".*").replace("\\?", "."), text);
  }

  /** The comma-separated items of all occurrences of an option. */
  static List<String> list(Arguments args, String option) {
    return List.of(String.join(",", args.values(option)).split(",", -1));
  }
}
