package dev.skew.system.pekko.standin;

import dev.skew.system.pekko.process.SimulatedProcess;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Locale;
import java.util.TimeZone;

/** Reads the clocks of the current node, whose time zone is UTC. */
public final class TimeCalls {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private TimeCalls() {}

  @Replaces(System.class)
  public static long nanoTime() {
    return SimulatedProcess.current().monotonicNanos();
  }

  @Replaces(System.class)
  public static long currentTimeMillis() {
    return Math.floorDiv(SimulatedProcess.current().wallNanos(), NANOS_PER_MILLI);
  }

  @Replaces(Clock.class)
  public static Clock systemUTC() {
    return system(ZoneOffset.UTC);
  }

  @Replaces(Clock.class)
  public static Clock systemDefaultZone() {
    return systemUTC();
  }

  @Replaces(Clock.class)
  public static Clock system(ZoneId zone) {
    return system().withZone(zone);
  }

  @Replaces(InstantSource.class)
  public static InstantSource system() {
    return TimeCalls::now;
  }

  @Replaces(ZoneId.class)
  public static ZoneId systemDefault() {
    return ZoneOffset.UTC;
  }

  @Replaces(TimeZone.class)
  public static TimeZone getDefault() {
    return TimeZone.getTimeZone(ZoneOffset.UTC);
  }

  @Replaces(Instant.class)
  public static Instant now() {
    return Instant.ofEpochSecond(0, SimulatedProcess.current().wallNanos());
  }

  @Replaces(Calendar.class)
  public static Calendar getInstance() {
    return getInstance(getDefault());
  }

  @Replaces(Calendar.class)
  public static Calendar getInstance(TimeZone zone) {
    Calendar calendar = Calendar.getInstance(zone, Locale.ROOT);
    calendar.setTimeInMillis(currentTimeMillis());
    return calendar;
  }

  @Replaces(value = LocalDate.class, name = "now")
  public static LocalDate localDate() {
    return LocalDate.now(systemUTC());
  }

  @Replaces(value = LocalDate.class, name = "now")
  public static LocalDate localDate(ZoneId zone) {
    return LocalDate.now(system(zone));
  }

  @Replaces(value = LocalDateTime.class, name = "now")
  public static LocalDateTime localDateTime() {
    return LocalDateTime.now(systemUTC());
  }

  @Replaces(value = LocalDateTime.class, name = "now")
  public static LocalDateTime localDateTime(ZoneId zone) {
    return LocalDateTime.now(system(zone));
  }

  @Replaces(value = LocalTime.class, name = "now")
  public static LocalTime localTime() {
    return LocalTime.now(systemUTC());
  }

  @Replaces(value = LocalTime.class, name = "now")
  public static LocalTime localTime(ZoneId zone) {
    return LocalTime.now(system(zone));
  }

  @Replaces(value = OffsetDateTime.class, name = "now")
  public static OffsetDateTime offsetDateTime() {
    return OffsetDateTime.now(systemUTC());
  }

  @Replaces(value = OffsetDateTime.class, name = "now")
  public static OffsetDateTime offsetDateTime(ZoneId zone) {
    return OffsetDateTime.now(system(zone));
  }

  @Replaces(value = ZonedDateTime.class, name = "now")
  public static ZonedDateTime zonedDateTime() {
    return ZonedDateTime.now(systemUTC());
  }

  @Replaces(value = ZonedDateTime.class, name = "now")
  public static ZonedDateTime zonedDateTime(ZoneId zone) {
    return ZonedDateTime.now(system(zone));
  }

  @Replaces(value = Year.class, name = "now")
  public static Year year() {
    return Year.now(systemUTC());
  }

  @Replaces(value = YearMonth.class, name = "now")
  public static YearMonth yearMonth() {
    return YearMonth.now(systemUTC());
  }
}
