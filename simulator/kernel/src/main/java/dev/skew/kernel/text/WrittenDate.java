package dev.skew.kernel.text;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A date as written, which may lack its year or be ambiguous.
 *
 * @param year 0 if it is not given
 * @param isOrderUnknown whether month and day could be swapped, as in 3/5/2024
 */
public record WrittenDate(int year, int month, int day, boolean isOrderUnknown) {

  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");

  private static final String MONTH =
      "(?<m>jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?"
          + "|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)\\.?";
  private static final String DAY = "(?<d>\\d\\d?)(?:st|nd|rd|th)?";
  private static final String YEAR = "(?<y>(?:19|20|21)\\d\\d)";

  /** The end of a range of days, of which the first counts. */
  private static final String LAST_DAY = " ?[-\u2013] ?\\d\\d?(?:st|nd|rd|th)?";

  private static final String END = "(?![\\da-su-z])";

  /** A date format. Those with a numeric month before the year leave the order unknown. */
  private record Format(Pattern pattern, boolean isOrderUnknown) {
    static Format of(String pattern, boolean isOrderUnknown) {
      return new Format(Pattern.compile(pattern + END, Pattern.CASE_INSENSITIVE), isOrderUnknown);
    }
  }

  private static final List<Format> FORMATS =
      List.of(
          Format.of("(?<y>\\d{4})[-/.](?<m>\\d\\d?)[-/.](?<d>\\d\\d?)", false),
          Format.of(YEAR + "(?<m>[01]\\d)(?<d>[0-3]\\d)", /* isOrderUnknown= */ false),
          Format.of(
              "(?<d>\\d\\d?)\\. ?(?<m>\\d\\d?)\\. ?(?<y>\\d{4}|\\d\\d(?= +\\d\\d?:|$))", false),
          Format.of("(?<m>\\d\\d?)[-/](?<d>\\d\\d?)[-/](?<y>\\d{4}|\\d\\d)", true),
          Format.of(YEAR + "[- ]" + MONTH + "[- ]" + DAY, /* isOrderUnknown= */ false),
          Format.of(DAY + "[-/]" + MONTH + "[-/](?<y>\\d{4}|\\d\\d)", /* isOrderUnknown= */ false),
          Format.of(MONTH + " " + DAY + LAST_DAY + ",? " + YEAR, /* isOrderUnknown= */ false),
          Format.of(DAY + LAST_DAY + " " + MONTH + ",? " + YEAR, /* isOrderUnknown= */ false),
          Format.of(DAY + "\\.?[- ](?:of )?" + MONTH + "(?:,? " + YEAR + ")?", false),
          Format.of(MONTH + " +" + DAY + "(?!:\\d)(?:,? " + YEAR + ")?", false),
          Format.of("(?<m>\\d\\d?)/(?<d>\\d\\d?)(?<y>)(?=,? +\\d\\d?:\\d\\d)", true));

  /** A date and the index after it. */
  record Match(WrittenDate date, int end) {}

  /** The date that starts at an index, if there is one. It need not exist in the calendar. */
  static @Nullable Match at(String text, int start) {
    for (Format format : FORMATS) {
      Matcher parts = format.pattern().matcher(text).region(start, text.length());
      if (parts.lookingAt()) {
        return new Match(of(parts, format.isOrderUnknown()), parts.end());
      }
    }
    return null;
  }

  private static WrittenDate of(Matcher parts, boolean isOrderUnknown) {
    String digits = parts.group("y");
    int year = digits == null || digits.isEmpty() ? 0 : Integer.parseInt(digits);
    if (digits != null && digits.length() == 2) {
      year += year < 70 ? 2000 : 1900;
    }
    String month = parts.group("m").toLowerCase(Locale.ROOT);
    return new WrittenDate(
        year,
        Character.isDigit(month.charAt(0))
            ? Integer.parseInt(month)
            : MONTHS.indexOf(month.substring(0, 3)) + 1,
        Integer.parseInt(parts.group("d")),
        isOrderUnknown);
  }

  public static WrittenDate of(LocalDate date) {
    return new WrittenDate(date.getYear(), date.getMonthValue(), date.getDayOfMonth(), false);
  }

  /** Whether both orders of month and day give a date, and not the same one. */
  public boolean isAmbiguous() {
    return isOrderUnknown && month != day && month <= 12 && day <= 12;
  }

  /** Whether only the order day, month gives a date. */
  public boolean requiresDayFirst() {
    return isOrderUnknown && month > 12;
  }

  public WrittenDate inYear(int otherYear) {
    return new WrittenDate(otherYear, month, day, isOrderUnknown);
  }

  /**
   * Returns the date, or empty if it is invalid; {@code isDayFirst} applies to an unknown order.
   */
  public Optional<LocalDate> resolve(boolean isDayFirst) {
    try {
      return Optional.of(
          isOrderUnknown && isDayFirst
              ? LocalDate.of(year, day, month)
              : LocalDate.of(year, month, day));
    } catch (DateTimeException noSuchDay) {
      return Optional.empty();
    }
  }
}
