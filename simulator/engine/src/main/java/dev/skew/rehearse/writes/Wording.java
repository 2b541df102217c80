package dev.skew.rehearse.writes;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Units;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** The phrases that a diagram's rows and its conclusion share. */
final class Wording {

  private static final int MAX_VALUE_LENGTH = 28;
  private static final long DAY_NANOS = Duration.ofDays(1).toNanos();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Wording() {}

  static String request(Write write) {
    return write.value().map(value -> "write " + quoted(value)).orElse("delete");
  }

  static String reply(ClientResponse response) {
    return switch (response.outcome()) {
      case OK -> "OK";
      case FAILED -> "rejected";
      case UNKNOWN -> "error, outcome unknown";
    };
  }

  static String values(List<String> values) {
    return values.isEmpty() ? "no value" : and(values.stream().map(Wording::quoted).toList());
  }

  /** Values from before a write. */
  static String older(List<String> values) {
    return values.isEmpty() ? "no value" : "the older " + values(values);
  }

  static String names(List<NodeId> nodes) {
    return and(nodes.stream().map(NodeId::name).toList());
  }

  static String time(long dateNanos) {
    return TIME.format(Instant.EPOCH.plusNanos(dateNanos));
  }

  /** A time with enough detail to compare it with another. */
  static String time(long dateNanos, long otherNanos) {
    if (dateNanos / DAY_NANOS != otherNanos / DAY_NANOS) {
      return time(dateNanos) + " on " + LocalDate.ofEpochDay(dateNanos / DAY_NANOS);
    }
    return time(dateNanos).equals(time(otherNanos))
        ? time(dateNanos) + String.format(Locale.ROOT, "%06d", dateNanos % SimTime.MILLISECOND)
        : time(dateNanos);
  }

  static String duration(long nanos) {
    return Units.duration((double) nanos / SimTime.SECOND);
  }

  static String offset(long nanos) {
    return duration(Math.abs(nanos)) + (nanos < 0 ? " behind" : " ahead");
  }

  private static String and(List<String> items) {
    int last = items.size() - 1;
    return last == 0
        ? items.get(0)
        : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }

  private static String quoted(String value) {
    boolean isLong = value.codePointCount(0, value.length()) > MAX_VALUE_LENGTH;
    return isLong
        ? '"' + value.substring(0, value.offsetByCodePoints(0, MAX_VALUE_LENGTH)) + "...\""
        : '"' + value + '"';
  }
}
