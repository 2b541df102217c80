package dev.skew.rehearse.incident;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.incident.ImpactRecorder.Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

  /** For the recorded service, or else for each target; without those that neither run affects. */
  public static List<ImpactChange> between(ImpactRecorder base, ImpactRecorder changed) {
    return compare(
            base.requests(), changed.requests(), base.recorded().flatMap(RecordedImpact::latency))
        .filter(each -> !each.base.equals(Length.NONE) || !each.changed.equals(Length.NONE))
        .toList();
  }

  private static Stream<ImpactChange> compare(
      List<Request> base, List<Request> changed, Optional<Duration> latency) {
    Optional<UserRequests> before = UserRequests.toService(base, latency);
    Optional<UserRequests> after = UserRequests.toService(changed, latency);
    if (before.isPresent() && after.isPresent()) {
      return Stream.of(new ImpactChange("", length(before.get()), length(after.get())));
    }
    List<String> targets =
        Stream.concat(base.stream(), changed.stream())
            .map(Request::target)
            .distinct()
            .sorted()
            .toList();
    return targets.stream()
        .map(
            target ->
                new ImpactChange(
                    targets.size() == 1 ? "" : target,
                    length(UserRequests.toTarget(base, target, latency)),
                    length(UserRequests.toTarget(changed, target, latency))));
  }

  private static Length length(UserRequests requests) {
    return requests
        .period()
        .map(
            each ->
                new Length(
                    Duration.ofSeconds(1 + (each.endNanos() - each.startNanos()) / SimTime.SECOND),
                    each.isOver()))
        .orElse(Length.NONE);
  }
}
