package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.RemoteApi;
import dev.skew.system.kubernetes.api.ObjectStore;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Formats virtual times as kubectl does.
 *
 * @param clock the clock of the reader
 */
record Times(Premises premises, RemoteApi.Clock clock) {

  private record VirtualClock(Premises premises) implements RemoteApi.Clock {
    @Override
    public long nowNanos() {
      return premises.dateNanos(null);
    }

    @Override
    public long at(long dateNanos) {
      return dateNanos;
    }
  }

  /** Creates the times for a reader inside the simulation. */
  Times(Premises premises) {
    this(premises, new VirtualClock(premises));
  }

  /** The date of a virtual time, in nanoseconds since the Unix epoch. */
  long date(long virtualNanos) {
    return premises.dateNanos(null) - premises.nowNanos() + virtualNanos;
  }

  /** A time in the format of API objects. */
  String time(long virtualNanos) {
    return Dates.format(clock.at(date(virtualNanos)), "%FT%TZ");
  }

  Optional<String> time(OptionalLong virtualNanos) {
    return ifKnown(virtualNanos.orElse(ObjectStore.UNKNOWN_NANOS));
  }

  Optional<String> ifKnown(long virtualNanos) {
    return Optional.of(virtualNanos).filter(Times::isKnown).map(this::time);
  }

  static boolean isKnown(long virtualNanos) {
    return virtualNanos != ObjectStore.UNKNOWN_NANOS;
  }

  /** A time in the format of {@code kubectl describe}. */
  String longTime(long virtualNanos) {
    return isKnown(virtualNanos)
        ? Dates.format(clock.at(date(virtualNanos)), "%a, %d %b %Y %T +0000")
        : Rows.UNKNOWN;
  }

  /**
   * A time in the format of {@code kubectl describe}, which a machine has written by its own clock.
   */
  String longTime(long virtualNanos, String machine) {
    long offsetNanos =
        new Hosts(premises)
            .resolve(machine)
            .map(id -> premises.dateNanos(id) - premises.dateNanos(null))
            .orElse(0L);
    return longTime(
        isKnown(virtualNanos)
            ? virtualNanos + offsetNanos / SimTime.SECOND * SimTime.SECOND
            : virtualNanos);
  }

  /** The age of an object, which is in virtual time for every reader. */
  String age(long createdNanos) {
    return duration(premises.nowNanos() - createdNanos);
  }

  /** A duration as {@code duration.HumanDuration} of Kubernetes writes it. */
  static String duration(long nanos) {
    long seconds = nanos / SimTime.SECOND;
    long minutes = seconds / 60;
    long hours = minutes / 60;
    long days = hours / 24;
    if (minutes < 2) {
      return seconds + "s";
    }
    if (minutes < 10) {
      return minutes + "m" + rest(seconds % 60, "s");
    }
    if (hours < 3) {
      return minutes + "m";
    }
    if (hours < 8) {
      return hours + "h" + rest(minutes % 60, "m");
    }
    if (days < 2) {
      return hours + "h";
    }
    if (days < 8) {
      return days + "d" + rest(hours % 24, "h");
    }
    return days + "d";
  }

  private static String rest(long amount, String unit) {
    return amount == 0 ? "" : amount + unit;
  }
}
