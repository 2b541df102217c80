package dev.skew.observe.pager;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A named union of recurring periods ({@code timeinterval/timeinterval.go}). */
public record TimeInterval(String name, List<Period> periods) {

  static final List<String> WEEKDAY_NAMES =
      List.of("sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday");

  public TimeInterval {
    periods = List.copyOf(periods);
  }

  /** A calendar field that a period can restrict. */
  public enum Field {
    /** Minutes since midnight. */
    TIMES,
    /** Sunday is 0. */
    WEEKDAYS,
    /** Negative days count from the end of the month. */
    DAYS_OF_MONTH,
    MONTHS,
    YEARS;

    String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Both ends are included. */
  public record Range(int first, int last) {

    private boolean contains(Field field, ZonedDateTime time) {
      return switch (field) {
        case TIMES -> contains(time.getHour() * 60 + time.getMinute());
        case WEEKDAYS -> contains(time.getDayOfWeek().getValue() % 7);
        case DAYS_OF_MONTH ->
            inMonthOf(time.toLocalDate().lengthOfMonth()).contains(time.getDayOfMonth());
        case MONTHS -> contains(time.getMonthValue());
        case YEARS -> contains(time.getYear());
      };
    }

    private boolean contains(int value) {
      return first <= value && value <= last;
    }

    Range inMonthOf(int days) {
      return new Range(first < 0 ? days + first + 1 : first, last < 0 ? days + last + 1 : last);
    }
  }

  /** An absent field matches every time, and an empty list of ranges matches none. */
  public record Period(Map<Field, List<Range>> fields, ZoneId location) {

    public Period {
      fields = Collections.unmodifiableMap(new TreeMap<>(fields));
    }

    private boolean contains(long atMillis) {
      ZonedDateTime time = Instant.ofEpochMilli(atMillis).atZone(location);
      return fields.entrySet().stream()
          .allMatch(
              field ->
                  field.getValue().stream().anyMatch(each -> each.contains(field.getKey(), time)));
    }
  }

  boolean contains(long atMillis) {
    return periods.stream().anyMatch(each -> each.contains(atMillis));
  }
}
