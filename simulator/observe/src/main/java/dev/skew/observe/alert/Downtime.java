package dev.skew.observe.alert;

import dev.skew.kernel.text.Keyword;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The periods in which Prometheus or Alertmanager was down, in the order of their start. */
public record Downtime(List<Period> periods) {

  public static final Downtime NONE = new Downtime(List.of());

  /** The end of a period that has not ended. */
  public static final long OPEN = Long.MAX_VALUE;

  /** Prometheus resends firing alerts this often by default. */
  private static final long RESEND_MILLIS = 60_000;

  /** Alertmanager keeps an alert that is not resent for this long ({@code rules/alerting.go}). */
  public static final long EXPIRY_MILLIS = 4 * RESEND_MILLIS;

  /** A part of the monitoring system, with all its replicas. */
  public enum Server implements Keyword {
    PROMETHEUS,
    ALERTMANAGER
  }

  /** Times count from the epoch, and the end is exclusive. */
  public record Period(Server server, long fromMillis, long untilMillis) {}

  public Downtime {
    periods = List.copyOf(periods);
  }

  public boolean isDown(Server server, long atMillis) {
    return periodAt(server, atMillis).isPresent();
  }

  /** Whether a server is down at any time between two others, both included. */
  public boolean isDownWithin(Server server, long fromMillis, long toMillis) {
    return periods.stream()
        .anyMatch(
            each ->
                each.server == server
                    && each.fromMillis <= toMillis
                    && fromMillis < each.untilMillis);
  }

  private Optional<Period> periodAt(Server server, long atMillis) {
    for (Period each : periods) {
      if (each.server == server && each.fromMillis <= atMillis && atMillis < each.untilMillis) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /** Adds an open period. */
  public Downtime stopped(Server server, long atMillis) {
    return new Downtime(
        Stream.concat(periods.stream(), Stream.of(new Period(server, atMillis, OPEN))).toList());
  }

  /** Ends the open period of a server. */
  public Downtime started(Server server, long atMillis) {
    List<Period> all = new ArrayList<>(periods);
    all.replaceAll(
        each ->
            each.server == server && each.untilMillis == OPEN
                ? new Period(server, each.fromMillis, atMillis)
                : each);
    return new Downtime(all);
  }

  /** When Alertmanager learns of a change of an alert; {@link #OPEN} if it stays down. */
  public long arrivalMillis(long sentMillis) {
    long arrival = sentMillis;
    for (Period each : periods) {
      if (each.server == Server.ALERTMANAGER && each.fromMillis <= arrival) {
        arrival =
            each.untilMillis == OPEN ? OPEN : Math.max(arrival, each.untilMillis + RESEND_MILLIS);
      }
    }
    return arrival;
  }

  /** The transitions that Alertmanager has learned of by a time, each at its arrival, in order. */
  public List<AlertTransition> asReceived(List<AlertTransition> transitions, long endMillis) {
    if (periods.isEmpty()) {
      return transitions;
    }
    List<AlertTransition> received = new ArrayList<>();
    for (AlertTransition each : transitions) {
      // A dead Prometheus cannot resolve its alerts, so they expire unless it returns in time.
      Optional<Long> expiry =
          periodAt(Server.PROMETHEUS, each.atMillis())
              .map(period -> period.fromMillis + EXPIRY_MILLIS);
      boolean isRenewed = expiry.isPresent() && firesAgain(each, transitions, expiry.get());
      long arrival = arrivalMillis(expiry.orElse(each.atMillis()));
      if (!isRenewed && arrival <= endMillis) {
        received.add(movedTo(arrival, each));
      }
    }
    received.sort(Comparator.comparingLong(AlertTransition::atMillis));
    return received;
  }

  private static boolean firesAgain(
      AlertTransition ended, List<AlertTransition> all, long byMillis) {
    return all.stream()
        .filter(each -> each.to() == AlertState.FIRING && each.labels().equals(ended.labels()))
        .anyMatch(each -> ended.atMillis() < each.atMillis() && each.atMillis() <= byMillis);
  }

  private static AlertTransition movedTo(long atMillis, AlertTransition old) {
    return new AlertTransition(
        atMillis,
        old.labels(),
        old.from(),
        old.to(),
        old.activeAtMillis(),
        old.value(),
        old.annotations());
  }
}
