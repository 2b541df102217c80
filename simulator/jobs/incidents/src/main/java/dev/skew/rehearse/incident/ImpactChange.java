package dev.skew.rehearse.incident;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.incident.ImpactRecorder.Request;
import dev.skew.rehearse.incident.ItemVerdict.Effect;
import dev.skew.rehearse.meter.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How long the same requests are affected in two runs of an incident.
 *
 * @param target the role that receives them; empty if no other requests were compared
 */
public record ImpactChange(String target, Length base, Length changed) {

  /**
   * The main period of impact, in whole seconds; zero if there is none.
   *
   * @param isOver false if the end of the run cuts it short
   */
  public record Length(Duration duration, boolean isOver) {
    private static final Length NONE = new Length(Duration.ZERO, true);
  }

  /**
   * The simulated requests from the first fault on.
   *
   * @param slow those that took over half the recorded latency; null if the record has none
   * @param hasImpact whether they fared worse than before the fault
   */
  public record Tally(
      long total, long failed, double failedShare, @Nullable Long slow, boolean hasImpact) {

    private static final int NOISE_STANDARD_ERRORS = 2;

    /** A twentieth of the requests that the incident affected is negligible. */
    private static final int NEGLIGIBLE_DIVISOR = 20;

    /** With at most this many affected requests, even preventing all of them looks like noise. */
    private static final int TOO_FEW_AFFECTED = NOISE_STANDARD_ERRORS * NOISE_STANDARD_ERRORS;

    public static Tally of(ImpactRecorder run, long faultNanos) {
      var all = run.requests().stream().filter(each -> each.startNanos() >= faultNanos).toList();
      var served = all.stream().filter(Request::isServed).map(Request::latencyNanos).toList();
      int failed = all.size() - served.size();
      Long slow =
          run.recorded()
              .flatMap(RecordedImpact::latency)
              .map(limit -> served.stream().filter(each -> each > limit.toNanos() / 2).count())
              .orElse(null);
      double share = failed / Math.max(1.0, all.size());
      return new Tally(all.size(), failed, share, slow, run.observed().isPresent());
    }

    /** Compares the run of an action item with the run as it happened. */
    public ItemVerdict verdict(Tally base) {
      double now = affected();
      double before = (double) total / Math.max(1, base.total) * base.affected();
      double negligible = before / NEGLIGIBLE_DIVISOR;
      double noise = NOISE_STANDARD_ERRORS * standardErrorOfDifference(now, before);
      if (Math.abs(now - before) <= Math.max(noise, negligible)) {
        return base.hasImpact && before > TOO_FEW_AFFECTED
            ? ItemVerdict.NO_EFFECT
            : new ItemVerdict(Effect.NOT_TESTED, "not tested: too few requests fail");
      }
      if (now > before) {
        return new ItemVerdict(Effect.WORSE, "worse");
      }
      long percent = (long) (100 * (1 - now / before));
      return hasImpact || now > negligible
          ? new ItemVerdict(Effect.REDUCES, "reduces by " + percent + "%")
          : new ItemVerdict(Effect.PREVENTS, "prevents");
    }

    private double affected() {
      return (double) (failed + (slow == null ? 0 : slow));
    }

    /** For two binomial counts out of {@code total}, if both have their pooled share. */
    private double standardErrorOfDifference(double first, double second) {
      double pooledShare = (first + second) / Math.max(1, 2 * total);
      return Math.sqrt((first + second) * (1 - pooledShare));
    }

    public String describe() {
      return "%s of %s requests failed (%s)".formatted(failed, total, Units.percent(failedShare))
          + (slow == null ? "" : " and " + slow + " were slow");
    }
  }

  /** For the recorded service, or else for each target; without those that neither run affects. */
  public static List<ImpactChange> between(ImpactRecorder base, ImpactRecorder changed) {
    Optional<Duration> latency = base.recorded().flatMap(RecordedImpact::latency);
    List<Request> before = base.requests();
    List<Request> after = changed.requests();
    Optional<UserRequests> ownBefore = UserRequests.toService(before, latency);
    Optional<UserRequests> ownAfter = UserRequests.toService(after, latency);
    List<ImpactChange> all = new ArrayList<>();
    if (ownBefore.isPresent() && ownAfter.isPresent()) {
      all.add(new ImpactChange("", length(ownBefore.get()), length(ownAfter.get())));
    } else {
      Set<String> targets = new TreeSet<>();
      Stream.concat(before.stream(), after.stream()).map(Request::target).forEach(targets::add);
      for (String target : targets) {
        Length was = length(UserRequests.toTarget(before, target, latency));
        Length is = length(UserRequests.toTarget(after, target, latency));
        all.add(new ImpactChange(targets.size() == 1 ? "" : target, was, is));
      }
    }
    all.removeIf(each -> each.base.equals(Length.NONE) && each.changed.equals(Length.NONE));
    return all;
  }

  private static Length length(UserRequests requests) {
    UserRequests.Period period = requests.period().orElse(null);
    if (period == null) {
      return Length.NONE;
    }
    long seconds = 1 + (period.endNanos() - period.startNanos()) / SimTime.SECOND;
    return new Length(Duration.ofSeconds(seconds), period.isOver());
  }
}
