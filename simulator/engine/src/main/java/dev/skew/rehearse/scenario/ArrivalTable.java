package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.Workload.Arrival;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Optional;

/** The fields of a workload's {@code open} and {@code closed}. */
final class ArrivalTable {

  private static final Duration MAX_DURATION = Duration.ofDays(31);
  private static final Shape<Integer> SESSIONS = Scalars.count(1, 100_000);

  private static final double MAX_WEIGHT = 10_000;

  private static final ObjectShape<Workload.Daily> DAILY =
      ObjectShape.of(
              "daily",
              new Workload.Daily(LocalTime.NOON, 1),
              "A rate that follows a cosine curve over the day.")
          .required(
              "peak",
              Scalars.TIME_OF_DAY,
              Workload.Daily::peak,
              "Time of the highest rate, in UTC.")
          .required(
              "trough",
              Scalars.SHARE,
              Workload.Daily::trough,
              "Rate twelve hours later, as a percentage of the highest.")
          .makeRecord();

  private static final Field<Arrival.Open, Double> RATE =
      Field.required(
          "rate",
          Scalars.frequency(1_000_000),
          Arrival.Open::perSecond,
          "Total operation rate across all clients. With daily, the rate at the peak.");
  private static final Field<Arrival.Open, Optional<Double>> SAMPLE =
      Field.of(
          "sample",
          Shapes.optional(Scalars.frequency(1_000_000)),
          Arrival.Open::sample,
          "For services: the part of the rate to simulate (default: all). Services count each"
              + " simulated request as rate / sample requests, at most 10,000. So do built-in data"
              + " stores from model 4. The client exports no request metrics. Ignored if above a fifth of the rate.");

  static final ObjectShape<Arrival.Open> OPEN =
      ObjectShape.of(
              "open",
              new Arrival.Open(1, 10),
              "Open-loop load: operations arrive at random times, without waiting for responses.")
          .with(RATE)
          .field(
              "sessions",
              SESSIONS,
              Arrival.Open::sessions,
              "Number of sessions. Operations are assigned round-robin.")
          .with(SAMPLE)
          .field(
              "daily",
              Shapes.optional(DAILY),
              Arrival.Open::daily,
              "Daily traffic curve (default: a constant rate).")
          .field(
              "fullUpTo",
              Scalars.frequency(1_000_000),
              Arrival.Open::fullUpTo,
              "With sample, from model 5: the highest rate at which every request is simulated while"
                  + " a resource is near its limit. At a higher rate, the result has a warning instead.")
          .check(ArrivalTable::checkSample, RATE, SAMPLE)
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

  private static void checkSample(Values values) {
    double least = values.get(RATE) / MAX_WEIGHT;
    if (values.get(SAMPLE).filter(sample -> sample < least).isPresent()) {
      values.reject(
          SAMPLE,
          "must be at least %s, because a simulated request can stand for at most 10,000"
              .formatted(Quantities.frequency(least)));
    }
  }
}
