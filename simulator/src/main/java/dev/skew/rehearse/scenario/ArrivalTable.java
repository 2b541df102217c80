package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.Workload.Arrival;
import java.time.Duration;

/** The fields of a workload's {@code open} and {@code closed}. */
final class ArrivalTable {

  private static final Duration MAX_DURATION = Duration.ofDays(31);
  private static final Shape<Integer> SESSIONS = Scalars.count(1, 100_000);

  static final ObjectShape<Arrival.Open> OPEN =
      ObjectShape.of(
              "open",
              new Arrival.Open(1, 10),
              "Open-loop load: operations arrive at random times, without waiting for responses.")
          .required(
              "rate",
              Scalars.frequency(1_000_000),
              Arrival.Open::perSecond,
              "Total operation rate across all clients.")
          .field(
              "sessions",
              SESSIONS,
              Arrival.Open::sessions,
              "Number of sessions. Operations are assigned round-robin.")
          .makeRecord();

  static final ObjectShape<Arrival.Closed> CLOSED =
      ObjectShape.of(
              "closed",
              new Arrival.Closed(1, Duration.ZERO, Duration.ZERO),
              "Closed-loop load: each session runs one operation at a time.")
          .required(
              "sessions",
              SESSIONS,
              Arrival.Closed::sessions,
              "Total number of sessions across all clients.")
          .field(
              "think",
              Scalars.duration(Duration.ZERO, MAX_DURATION),
              Arrival.Closed::think,
              "Mean think time between a response and the next operation.")
          .field(
              "pace",
              Scalars.duration(Duration.ZERO, MAX_DURATION),
              Arrival.Closed::pace,
              "Minimum interval between operation starts in a session.")
          .makeRecord();

  private ArrivalTable() {}
}
