package dev.skew.system.kubernetes.docker;

import java.time.Duration;

/** Words a duration as {@code docker ps} does. */
final class Ages {
  private Ages() {}

  static String of(long nanos) {
    Duration age = Duration.ofNanos(nanos);
    if (age.toSeconds() < 1) {
      return "Less than a second";
    }
    if (age.toMinutes() < 1) {
      return age.toSeconds() == 1 ? "1 second" : age.toSeconds() + " seconds";
    }
    if (age.toHours() < 1) {
      return age.toMinutes() == 1 ? "About a minute" : age.toMinutes() + " minutes";
    }
    return ofHours(age.plusMinutes(30).toHours());
  }

  private static String ofHours(long hours) {
    long days = hours / 24;
    if (days < 2) {
      return hours == 1 ? "About an hour" : hours + " hours";
    }
    if (days < 14) {
      return days + " days";
    }
    return days < 60 ? days / 7 + " weeks" : days / 30 + " months";
  }
}
