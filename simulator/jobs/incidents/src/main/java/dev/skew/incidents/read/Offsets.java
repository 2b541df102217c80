package dev.skew.incidents.read;

import java.util.Locale;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times since the start of an incident that have units: 5m, T+1h 30m, -90 s or 0:05:00. */
final class Offsets {

  private static final Pattern SIGN = Pattern.compile("t? ?([-+\u2212]?) ?");
  private static final Pattern PART =
      Pattern.compile(
          "(\\d+(?:[.,]\\d+)?) ?(?:(h)(?:ours?|rs?)?|(m)(?:inutes?|ins?)?|s(?:econds?|ecs?)?) ?");
  private static final Pattern CLOCK = Pattern.compile("(\\d{1,4}):([0-5]\\d):([0-5]\\d)");

  private Offsets() {}

  static OptionalDouble seconds(String written) {
    String text = written.strip().toLowerCase(Locale.ROOT);
    Matcher sign = SIGN.matcher(text);
    String rest = sign.lookingAt() ? text.substring(sign.end()) : text;
    int factor = sign.group(1).isEmpty() || sign.group(1).equals("+") ? 1 : -1;
    Matcher clock = CLOCK.matcher(rest);
    if (clock.matches()) {
      int minutes = Integer.parseInt(clock.group(1)) * 60 + Integer.parseInt(clock.group(2));
      return OptionalDouble.of(factor * (minutes * 60.0 + Integer.parseInt(clock.group(3))));
    }
    Matcher part = PART.matcher(rest);
    double seconds = 0;
    int end = 0;
    while (part.region(end, rest.length()).lookingAt()) {
      int unit = unitSeconds(part);
      seconds += Double.parseDouble(part.group(1).replace(',', '.')) * unit;
      end = part.end();
    }
    return (end > 0 && end == rest.length()) || rest.equals("0")
        ? OptionalDouble.of(factor * seconds)
        : OptionalDouble.empty();
  }

  private static int unitSeconds(Matcher part) {
    if (part.group(2) != null) {
      return 3600;
    }
    return part.group(3) != null ? 60 : 1;
  }
}
