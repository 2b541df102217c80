package dev.skew.rehearse.incident;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.incident.FactBasis.Kind;
import dev.skew.rehearse.incident.ReplayCheck.Comparison;
import dev.skew.rehearse.incident.ReplayCheck.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a scenario takes from the record. Each basis holds only if a run agrees with its fact.
 *
 * @param end holds if the impact ends before the intervention
 * @param intervention the virtual second at which the scenario first ends a fault or acts during
 *     the impact; null if it never does
 * @param series the series, one for each quantity of the metrics
 */
public record ReplayBasis(
    FactBasis start,
    FactBasis end,
    FactBasis size,
    @Nullable Double intervention,
    List<FactBasis> series) {

  private static final FactBasis NOT_KNOWN =
      Kind.UNKNOWN.of("", "The scenario may have been adjusted to the record.");

  /** The basis of a scenario that the user gave, or that an earlier release drafted. */
  public static final ReplayBasis UNKNOWN =
      new ReplayBasis(NOT_KNOWN, NOT_KNOWN, NOT_KNOWN, null, List.of());

  /** The basis of each row of the check of a run. */
  public List<FactBasis> explain(ReplayCheck check, ImpactRecorder run) {
    return check.rows().stream()
        .map(row -> claimed(of(row, run), check).about(row.aspect()))
        .toList();
  }

  /** The basis of a series with which a run agrees. */
  public FactBasis ofSeries(String quantity, ReplayCheck check) {
    return claimed(
        series.stream().filter(each -> each.fact().equals(quantity)).findFirst().orElse(NOT_KNOWN),
        check);
  }

  private FactBasis of(Comparison row, ImpactRecorder run) {
    Boolean agrees = row.agrees();
    if (agrees == null) {
      return Kind.NOT_COMPARED.of(row.aspect(), "");
    }
    if (!agrees) {
      return Kind.NOT_REPRODUCED.of(row.aspect(), "");
    }
    return switch (row.aspect()) {
      case "start" -> start;
      case "end" ->
          endsUnaided(run)
              ? end
              : Kind.IMPOSED.of(
                  row.aspect(), "The scenario ends the fault, or intervenes, by then.");
      default -> size;
    };
  }

  private boolean endsUnaided(ImpactRecorder run) {
    if (intervention == null) {
      return true;
    }
    Optional<Duration> latency = run.recorded().flatMap(RecordedImpact::latency);
    List<ImpactRecorder.Request> all = run.requests();
    UserRequests users = UserRequests.of(all, latency);
    long interventionNanos = Math.round(intervention * SimTime.SECOND);
    return users
        .period()
        .filter(each -> each.endNanos() + quietNanos(each, latency) < interventionNanos)
        .isPresent();
  }

  /** A time without affected requests that neither chance nor a waiting request explains. */
  private static long quietNanos(UserRequests.Period period, Optional<Duration> latency) {
    return 10 * period.spacingNanos() + latency.orElse(Duration.ZERO).plusSeconds(5).toNanos();
  }

  /** A replay that is unlike the record, or follows a guess, can agree with one fact by chance. */
  private static FactBasis claimed(FactBasis basis, ReplayCheck check) {
    return basis.is(Kind.REPRODUCED) && check.result() != Result.MATCHES
        ? Kind.UNKNOWN.of(
            basis.fact(), "It was not fitted, but the replay as a whole is not known to match.")
        : basis;
  }
}
