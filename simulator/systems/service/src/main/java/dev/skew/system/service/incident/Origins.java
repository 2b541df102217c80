package dev.skew.system.service.incident;

import dev.skew.rehearse.incident.metrics.Ranking;
import dev.skew.rehearse.incident.metrics.Ranking.Candidate;
import dev.skew.rehearse.incident.sheet.Quantity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Ranks services by the changes that no change of another service explains. */
final class Origins {
  /** A callee explains a caller's errors or latency if it accounts for this part of them. */
  private static final double MIN_INHERITED = 0.25;

  /** A candidate with this part of the first one's score cannot be separated from it. */
  private static final double TIE = 0.8;

  private final Weights weights;
  private final List<Change> changes;
  private final Calls calls;

  /** The cause of each change that is an effect. Never iterated. */
  private final Map<Change, Change> causes = new HashMap<>();

  private final Map<String, Double> scores = new LinkedHashMap<>();
  private final List<String> order;

  /** Explains and ranks the changes. A cause can appear later than its effect by the margin. */
  Origins(Weights weights, List<Change> found, Calls calls, long marginMillis) {
    this.weights = weights;
    this.calls = calls;
    changes = found.stream().sorted(Comparator.comparingDouble(each -> -each.strength())).toList();
    for (Change effect : changes) {
      changes.stream()
          .filter(each -> !each.equals(effect) && each.when().overlaps(effect.when(), 0))
          .filter(each -> each.when().before() <= effect.when().first() + marginMillis)
          .filter(each -> canCause(each, effect))
          .reduce((one, other) -> calls.isAbove(one.service(), other.service()) ? other : one)
          .ifPresent(cause -> causes.put(effect, cause));
    }
    // Traffic between services varies with their work, so it is no incident by itself.
    if (changes.stream()
        .anyMatch(each -> each.quantity() != Quantity.TRAFFIC || isFromUsers(each))) {
      // A change of resources is local, so it adds to the evidence of the requests.
      changes.forEach(
          each ->
              scores.computeIfAbsent(each.service(), key -> score(key, true) + score(key, false)));
    }
    // Whatever fails shows at the entry, so it loses a tie.
    scores.computeIfPresent(weights.entry, (entry, score) -> TIE * score);
    order = scores.keySet().stream().sorted(Comparator.comparing(scores::get).reversed()).toList();
  }

  /** The unexplained changes of the first candidate, by quantity. */
  List<Change> first() {
    return order.isEmpty()
        ? List.of()
        : own(order.get(0)).sorted(Comparator.comparing(Change::quantity)).toList();
  }

  private Stream<Change> of(String service) {
    return changes.stream().filter(each -> each.service().equals(service));
  }

  private Stream<Change> own(String service) {
    return of(service).filter(each -> !causes.containsKey(each));
  }

  private double score(String service, boolean isResource) {
    return own(service)
        .filter(each -> each.quantity().isResource() == isResource)
        .mapToDouble(weights::score)
        .max()
        .orElse(0);
  }

  private boolean canCause(Change cause, Change effect) {
    boolean isTraffic = effect.quantity() == Quantity.TRAFFIC;
    if (isFromUsers(effect) && effect.isRise()) {
      return false;
    }
    if (isFromUsers(cause) && !isFromUsers(effect)) {
      // Resources grow about in proportion to the load, and latency without bound.
      boolean isInReach =
          effect.isSymptom() || effect.strength() < cause.strength() + StrictMath.log(2);
      return (isTraffic ? isAlike(cause, effect) : cause.isRise() && isInReach)
          && reaches(cause, effect.service());
    }
    if (isTraffic) {
      // Errors and latency drive requests away, or cause retries.
      boolean isCaller =
          calls.isEmpty() || calls.reachable(cause.service()).contains(effect.service());
      return cause.isSymptom() && (!effect.isRise() || isCaller);
    }
    return calls.isAbove(effect.service(), cause.service()) && canPassOn(cause, effect);
  }

  /** Whether the load of a service changes with the traffic of this or another one. */
  private boolean reaches(Change traffic, String service) {
    return Double.isNaN(weights.rate(service))
        ? !calls.contains(service) || calls.isAbove(traffic.service(), service)
        : of(service).anyMatch(each -> isAlike(each, traffic));
  }

  /** Whether a change of a callee is large enough to cause that of a caller. */
  private boolean canPassOn(Change callee, Change caller) {
    if (!caller.isSymptom() || callee.quantity() == Quantity.TRAFFIC) {
      return false;
    }
    if (callee.quantity().isResource()) {
      return caller.quantity().isLatency()
          && weights.of(callee.service(), Quantity::isLatency).isEmpty()
          && callee.strength() >= caller.strength() / 2;
    }
    // Between kinds, timeouts turn latency into errors, and retries turn errors into latency.
    return callee.series().unit().equals(caller.series().unit())
        ? weights.passedOn(callee, caller.service())
            >= MIN_INHERITED * weights.passedOn(caller, caller.service())
        : weights.score(callee) >= weights.score(caller) / 2;
  }

  private static boolean isAlike(Change one, Change other) {
    return one.quantity() == other.quantity() && one.isRise() == other.isRise();
  }

  /** Whether it is of traffic at an entry or, without a graph, at the busiest and most services. */
  boolean isFromUsers(Change change) {
    String service = change.service();
    if (change.quantity() != Quantity.TRAFFIC || calls.contains(service)) {
      return change.quantity() == Quantity.TRAFFIC
          && !calls.isCalled(service, weights.rates.keySet());
    }
    return weights.rate(service) == Collections.max(weights.rates.values())
        && 2 * changes.stream().filter(each -> isAlike(each, change)).count()
            > weights.rates.size();
  }

  /** Whether a change leaves open that its service, and not that of the first, is the origin. */
  private boolean rivals(Change other, Change first) {
    String service = other.service();
    String leader = first.service();
    boolean isApart = !other.when().overlaps(first.when(), 0);
    if (isApart || service.equals(leader) || calls.isAbove(service, leader)) {
      return false;
    }
    boolean isLocal = score(leader, /* isResource= */ true) > 0;
    boolean isKnown = calls.contains(leader) && calls.contains(service);
    // A callee that is down and one that is no longer called both lose their traffic.
    boolean isSilent = other.quantity() == Quantity.TRAFFIC && other.level() < other.usual() / 10;
    if (isSilent && first.quantity().isError()) {
      return !isLocal && (!isKnown || calls.from(leader).containsKey(service));
    }
    return !causes.containsKey(other)
        && (scores.getOrDefault(service, 0.0) >= TIE * scores.getOrDefault(leader, 0.0)
            || (!isLocal && !isKnown && canPassOn(other, first)));
  }

  private Candidate candidate(String service) {
    List<Change> first = first();
    boolean isTied =
        of(service).anyMatch(each -> first.stream().anyMatch(own -> rivals(each, own)));
    List<String> evidence = of(service).map(this::evidence).toList();
    return new Candidate(service, own(service).findAny().isPresent(), isTied, evidence);
  }

  /** The result, given the source of the call graph. */
  Ranking ranking(String graph) {
    List<Candidate> candidates = order.stream().map(this::candidate).toList();
    if (changes.isEmpty()) {
      return new Ranking(List.of("No service has a lasting change."), candidates);
    }
    if (first().isEmpty()) {
      String reason =
          order.isEmpty()
              ? "Only traffic between services changed"
              : "Each change can follow from another";
      return new Ranking(List.of(reason + ", so no origin is named."), candidates);
    }
    String leader = order.get(0);
    List<String> tied =
        candidates.stream().filter(Candidate::tied).map(Candidate::service).toList();
    String origin =
        first().stream().allMatch(this::isFromUsers) ? "the users' traffic to " + leader : leader;
    List<String> summary = new ArrayList<>();
    summary.add(
        tied.isEmpty()
            ? "The likely origin is " + origin + "."
            : "The data cannot separate %s from %s as the origin."
                .formatted(origin, String.join(", ", tied)));
    List<String> unmeasured =
        calls.from(leader).keySet().stream()
            .filter(each -> weights.of(each, kind -> kind.isLatency() || kind.isError()).isEmpty())
            .toList();
    if (!unmeasured.isEmpty() && first().stream().allMatch(Change::isSymptom)) {
      summary.add(
          "It calls %s, for which the data has no errors or latency, so the origin can also be there."
              .formatted(String.join(", ", unmeasured)));
    }
    summary.add(
        calls.isEmpty()
            ? "The ranking used no call graph, so it cannot tell inherited errors and latency from their origin. Replay on your own scenario (--on), or give metrics with caller labels."
            : "The ranking used the call graph of " + graph + ".");
    return new Ranking(summary, candidates);
  }

  private String evidence(Change change) {
    Change cause = causes.get(change);
    return cause == null
        ? change.describe()
        : "%s (can follow from the %s of %s)"
            .formatted(change.describe(), cause.quantity().label(), cause.service());
  }
}
