package dev.skew.kernel.text;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of time zones that people write: offsets, abbreviations and IANA names. */
public final class TimeZones {

  /** Abbreviations of fixed offsets, in hours. */
  private static final Map<String, Double> OFFSETS =
      Map.ofEntries(
          Map.entry("Z", 0.0),
          Map.entry("UTC", 0.0),
          Map.entry("GMT", 0.0),
          Map.entry("WET", 0.0),
          Map.entry("WEST", 1.0),
          Map.entry("BST", 1.0),
          Map.entry("CET", 1.0),
          Map.entry("MEZ", 1.0),
          Map.entry("CEST", 2.0),
          Map.entry("MESZ", 2.0),
          Map.entry("EET", 2.0),
          Map.entry("SAST", 2.0),
          Map.entry("EEST", 3.0),
          Map.entry("MSK", 3.0),
          Map.entry("SGT", 8.0),
          Map.entry("HKT", 8.0),
          Map.entry("AWST", 8.0),
          Map.entry("JST", 9.0),
          Map.entry("KST", 9.0),
          Map.entry("ACST", 9.5),
          Map.entry("AEST", 10.0),
          Map.entry("ACDT", 10.5),
          Map.entry("AEDT", 11.0),
          Map.entry("NZST", 12.0),
          Map.entry("NZDT", 13.0),
          Map.entry("BRT", -3.0),
          Map.entry("EDT", -4.0),
          Map.entry("EST", -5.0),
          Map.entry("CDT", -5.0),
          Map.entry("MDT", -6.0),
          Map.entry("MST", -7.0),
          Map.entry("PDT", -7.0),
          Map.entry("PST", -8.0),
          Map.entry("AKDT", -8.0),
          Map.entry("AKST", -9.0),
          Map.entry("HST", -10.0));

  private static final Map<String, String> REGIONS =
      Map.of(
          "PT",
          "America/Los_Angeles",
          "MT",
          "America/Denver",
          "CT",
          "America/Chicago",
          "ET",
          "America/New_York",
          "PACIFIC TIME",
          "America/Los_Angeles",
          "MOUNTAIN TIME",
          "America/Denver",
          "CENTRAL TIME",
          "America/Chicago",
          "EASTERN TIME",
          "America/New_York",
          "UK TIME",
          "Europe/London");

  /** Standard times that people also write in summer, and the names that they then mean. */
  private static final Map<String, String> STANDARD_TIMES =
      Map.of("PST", "PT", "EST", "ET", "CET", "Europe/Paris");

  /** Abbreviations that several zones use. */
  private static final Set<String> AMBIGUOUS = Set.of("CST", "IST", "AST", "GST");

  private static final String OFFSET = "[-+\u2212]\\d{1,2}(?::?\\d\\d)?";

  /** Matches a zone name, case-sensitively. */
  static final String NAME =
      "(?:(?:UTC|GMT)"
          + OFFSET
          + "|utc|gmt|(?:Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific|US|Etc)"
          + "(?:/[A-Z]\\w*(?:[-+]\\w+)*){1,2}|(?<!Australian )(?i:(?:Pacific|Mountain|Central|Eastern|UK)(?: Standard| Daylight)? time)|"
          + String.join("|", abbreviations())
          + ")(?![\\w/])";

  private static final Pattern IN_TEXT = Pattern.compile("(?<![\\w/])(?!Z\\b)" + NAME);
  private static final Pattern NUMERIC =
      Pattern.compile("(?:UTC|GMT)?([-+\u2212])(\\d{1,2}?)(?::?(\\d\\d))?");

  private TimeZones() {}

  private static Set<String> abbreviations() {
    Set<String> names = new TreeSet<>(OFFSETS.keySet());
    names.addAll(REGIONS.keySet());
    names.addAll(AMBIGUOUS);
    return names;
  }

  /** The zone of a name; empty if the name is unknown or ambiguous. */
  public static Optional<ZoneId> of(String name) {
    String upper = name.toUpperCase(Locale.ROOT).replace(" STANDARD", "").replace(" DAYLIGHT", "");
    Double hours = OFFSETS.get(upper);
    Matcher numeric = NUMERIC.matcher(upper);
    try {
      if (hours != null) {
        return Optional.of(ZoneOffset.ofTotalSeconds((int) (hours * 3600)));
      }
      if (numeric.matches()) {
        int sign = numeric.group(1).equals("+") ? 1 : -1;
        int minutes = numeric.group(3) == null ? 0 : Integer.parseInt(numeric.group(3));
        return Optional.of(
            ZoneOffset.ofHoursMinutes(sign * Integer.parseInt(numeric.group(2)), sign * minutes));
      }
      return Optional.of(ZoneId.of(REGIONS.getOrDefault(upper, name)));
    } catch (DateTimeException unknown) {
      return Optional.empty();
    }
  }

  /**
   * As {@link #of(String)}, but a name such as PST means {@code local} if that has it in winter.
   */
  public static Optional<ZoneId> of(String name, ZoneId local) {
    return of(name)
        .map(
            zone ->
                STANDARD_TIMES.containsKey(name)
                        && local.getRules().getTransitionRules().stream()
                            .anyMatch(rule -> rule.getStandardOffset().equals(zone))
                    ? local
                    : zone);
  }

  public static boolean isAmbiguous(String name) {
    return AMBIGUOUS.contains(name.toUpperCase(Locale.ROOT));
  }

  /** The name of the region that has this standard time in winter, such as PT for PST. */
  public static Optional<String> regionOfStandardTime(String name) {
    return Optional.ofNullable(STANDARD_TIMES.get(name));
  }

  /** The first zone that a text names, or the empty string. */
  public static String find(String text) {
    Matcher name = IN_TEXT.matcher(text);
    String first = name.find() ? name.group() : "";
    // As in "IST (UTC+5:30)".
    return isAmbiguous(first) && name.find() && name.group().matches("(UTC|GMT).+")
        ? name.group()
        : first;
  }
}
