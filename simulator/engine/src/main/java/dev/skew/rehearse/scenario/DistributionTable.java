package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.Distribution.Constant;
import dev.skew.rehearse.scenario.Distribution.Empirical;
import dev.skew.rehearse.scenario.Distribution.Spread;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The syntax of a distribution of durations: {@code 5ms}, or a map. */
public final class DistributionTable {

  /** The fields of the map form. */
  private record Parts(
      Optional<Duration> mean,
      Optional<Duration> jitter,
      Distribution.Shape distribution,
      Optional<List<Duration>> samples,
      Optional<Percentiles> percentiles) {}

  static final long MAX_NANOS = 3_600_000_000_000L;

  private static final Duration MAX_DURATION = Duration.ofNanos(MAX_NANOS);

  private static final Shape<Duration> POSITIVE =
      Scalars.duration(Duration.ofNanos(1_000), MAX_DURATION);
  private static final Field<Percentiles, Optional<Duration>> P10 =
      Field.of("p10", Shapes.optional(POSITIVE), Percentiles::p10, "10th percentile.");
  private static final Field<Percentiles, Duration> P50 =
      Field.required("p50", POSITIVE, Percentiles::p50, "Median.");
  private static final Field<Percentiles, Optional<Duration>> P90 =
      Field.of("p90", Shapes.optional(POSITIVE), Percentiles::p90, "90th percentile.");
  private static final Field<Percentiles, Duration> P99 =
      Field.required("p99", POSITIVE, Percentiles::p99, "99th percentile.");
  private static final Field<Percentiles, Optional<Duration>> P999 =
      Field.of("p999", Shapes.optional(POSITIVE), Percentiles::p999, "99.9th percentile.");
  private static final ObjectShape<Percentiles> PERCENTILE_MAP =
      ObjectShape.of(
              "percentiles",
              new Percentiles(
                  Optional.empty(), MAX_DURATION, Optional.empty(), MAX_DURATION, Optional.empty()),
              "Percentiles of a duration. Values between and beyond them are interpolated.")
          .with(P10, P50, P90, P99, P999)
          .check(DistributionTable::checkOrder, P10, P50, P90, P99, P999)
          .makeRecord();

  private static final Field<Parts, Optional<Duration>> MEAN =
      Field.of(
          "mean",
          Shapes.optional(Scalars.duration(Duration.ZERO, MAX_DURATION)),
          Parts::mean,
          "Mean duration.");
  private static final Field<Parts, Optional<Duration>> JITTER =
      Field.of(
          "jitter",
          Shapes.optional(Scalars.duration(Duration.ZERO, MAX_DURATION)),
          Parts::jitter,
          "Half-width for uniform; standard deviation otherwise. Requires mean.");
  private static final Field<Parts, Distribution.Shape> SHAPE =
      Field.of(
          "distribution",
          Shapes.choice(Distribution.Shape.values()),
          Parts::distribution,
          "Distribution type.");
  private static final Field<Parts, Optional<List<Duration>>> SAMPLES =
      Field.of(
          "samples",
          Shapes.optional(Shapes.list(Scalars.duration(Duration.ZERO, MAX_DURATION), 1, 100_000)),
          Parts::samples,
          "Measured values to sample uniformly.");

  private static final Field<Parts, Optional<Percentiles>> PERCENTILES =
      Field.of(
          "percentiles",
          Shapes.optional(PERCENTILE_MAP),
          Parts::percentiles,
          "Measured percentiles.");
  private static final ObjectShape<Parts> PARTS =
      ObjectShape.of(
              "distribution",
              new Parts(
                  Optional.empty(),
                  Optional.empty(),
                  Distribution.Shape.UNIFORM,
                  Optional.empty(),
                  Optional.empty()),
              "A random duration, in tc-netem terms. Set one of mean, samples and percentiles.")
          .with(MEAN, JITTER, SHAPE, SAMPLES, PERCENTILES)
          .oneOf(MEAN, SAMPLES, PERCENTILES)
          .requires(JITTER, MEAN)
          .check(DistributionTable::check, SHAPE, MEAN)
          .makeRecord();

  public static final Shape<Distribution> DISTRIBUTION =
      new EitherShape<>(
          Scalars.duration(Duration.ZERO, MAX_DURATION),
          PARTS,
          Constant::new,
          DistributionTable::of,
          value ->
              value instanceof Constant constant
                  ? Optional.of(constant.value())
                  : Optional.empty());

  private DistributionTable() {}

  private static void check(Values values) {
    if (values.get(SHAPE) == Distribution.Shape.LOGNORMAL
        && values.get(MEAN).map(Duration::isZero).orElse(false)) {
      values.reject(MEAN, "must be above 0s for a lognormal distribution");
    }
  }

  private static void checkOrder(Values values) {
    if (!PERCENTILE_MAP.from(values).isAscending()) {
      values.reject("a higher percentile must not be below a lower one");
    }
  }

  private static Distribution of(Parts parts) {
    if (parts.percentiles().isPresent()) {
      return parts.percentiles().get().distribution();
    }
    if (parts.samples().isPresent()) {
      return new Empirical(parts.samples().get());
    }
    Duration mean = parts.mean().orElse(Duration.ZERO);
    Duration jitter = parts.jitter().orElse(Duration.ZERO);
    return jitter.isZero() ? new Constant(mean) : new Spread(parts.distribution(), mean, jitter);
  }
}
