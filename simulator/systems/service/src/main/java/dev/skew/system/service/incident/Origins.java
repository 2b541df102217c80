package dev.skew.system.service.incident;

import dev.skew.rehearse.incident.metrics.Ranking;
import dev.skew.rehearse.incident.metrics.Ranking.Candidate;
import dev.skew.rehearse.incident.sheet.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Ranks services by the changes that no change of another service explains. */
final class Origins {
  /** A callee explains a caller's errors or latency if its own rose by this part of them. */
  private static final double MIN_INHERITED = 0.1;

  /** A candidate with this part of the first one's score cannot be separated from it. */
  private static final double TIE = 0.8;

  private final List<Measured> series;
  private final List<Change> changes;
  private final Calls calls;
  private final long marginMillis;

  /** Why a change is an effect; empty if it is not. Never iterated. */
  private final Map<Change, String> explanations = new HashMap<>();

  private final List<String> order;

  /**
   * Explains and ranks the changes.
   *
   * @param marginMillis how much later than its effect a cause can appear
   */
  Origins(List<Measured> series, List<Change> changes, Calls calls, long marginMillis) {
    this.series = series;
    this.changes = changes;
    this.calls = calls;
    this.marginMillis = marginMillis;
    changes.forEach(each -> explanations.put(each, explain(each)));
    this.order =
        changes.stream()
            .sorted(Comparator.comparingDouble(each -> -each.strength()))
            .map(Change::service)
            .distinct()
            .sorted(Comparator.comparingDouble(each -> -score(each)))
            .toList();
  }

  /** The unexplained changes of the first candidate. */
  List<Change> first() {
    return order.isEmpty() ? List.of() : own(order.get(0));
  }

  private List<Change> own(String service) {
    return changes.stream()
        .filter(each -> each.service().equals(service) && "".equals(explanations.get(each)))
        .toList();
  }

  /** A change of resources is local, so it adds to the evidence of the requests. */
  private double score(String service) {
    return strongest(own(service), true) + strongest(own(service), false);
  }

  private static double strongest(List<Change> changes, boolean isResource) {
    return changes.stream()
        .filter(each -> each.quantity().isResource() == isResource)
        .mapToDouble(Change::strength)
        .max()
        .orElse(0);
  }

  /** The changes that began early enough to cause another, the strongest first. */
  private Stream<Change> causesOf(Change effect) {
    return changes.stream()
        .filter(each -> !each.equals(effect) && each.when().overlaps(effect.when(), 0))
        .filter(each -> each.when().before() <= effect.when().first() + marginMillis)
        .sorted(Comparator.comparingDouble(each -> -each.strength()));
  }

  private String explain(Change change) {
    if (change.quantity() == Quantity.TRAFFIC) {
      return explainTraffic(change);
    }
    Optional<String> inherited =
        causesOf(change)
            .filter(
                each -> calls.isAbove(change.service(), each.service()) && canPassOn(each, change))
            .reduce((one, other) -> calls.isAbove(one.service(), other.service()) ? other : one)
            .map(each -> "inherited from " + each.service());
    return inherited.orElseGet(
        () ->
            causesOf(change)
                .filter(
                    each -> each.isRise() && isFromUsers(each) && reaches(each, change.service()))
                // Resources grow about in proportion to the load, and latency without bound.
                .filter(
                    each ->
                        change.isSymptom()
                            || change.strength() < each.strength() + StrictMath.log(2))
                .findFirst()
                .map(each -> "follows the traffic")
                .orElse(""));
  }

  /** Whether the load of a service changes with the traffic of this or another one. */
  private boolean reaches(Change traffic, String service) {
    boolean isSteady =
        has(service, Quantity.TRAFFIC::equals)
            && changes.stream()
                .noneMatch(each -> each.service().equals(service) && isAlike(each, traffic));
    return traffic.service().equals(service)
        || (!isSteady && (!calls.contains(service) || calls.isAbove(traffic.service(), service)));
  }

  /** Whether a change of a callee is large enough to cause that of a caller. */
  private boolean canPassOn(Change callee, Change caller) {
    if (!caller.isSymptom() || callee.quantity() == Quantity.TRAFFIC) {
      return false;
    }
    if (callee.quantity().isResource()) {
      return caller.quantity().isLatency()
          && !has(callee.service(), Quantity::isLatency)
          && callee.strength() >= caller.strength() / 2;
    }
    // Between kinds, timeouts turn latency into errors, and retries turn errors into latency.
    return callee.series().unit().equals(caller.series().unit())
        ? callee.level() - callee.usual() >= MIN_INHERITED * (caller.level() - caller.usual())
        : callee.strength() >= caller.strength() / 2;
  }

  private String explainTraffic(Change change) {
    if (!change.isRise()
        && causesOf(change).anyMatch(each -> each.isSymptom() && !isDownstreamOfSurge(each))) {
      return "can follow from the errors or latency";
    }
    Optional<Change> upstream =
        causesOf(change)
            .filter(each -> isAlike(each, change) && isFromUsers(each))
            .filter(
                each ->
                    isFromUsers(change) ? isBusier(each, change) : reaches(each, change.service()))
            .findFirst();
    if (upstream.isPresent()) {
      return "follows the traffic of " + upstream.get().service();
    }
    boolean isRetried =
        change.isRise()
            && !isFromUsers(change)
            && causesOf(change)
                .anyMatch(
                    each ->
                        each.isSymptom()
                            && (calls.isEmpty()
                                || each.service().equals(change.service())
                                || calls.isAbove(each.service(), change.service())));
    return isRetried ? "can be retries" : "";
  }

  private boolean isDownstreamOfSurge(Change symptom) {
    return causesOf(symptom).anyMatch(each -> each.isRise() && isFromUsers(each));
  }

  private static boolean isAlike(Change one, Change other) {
    return one.quantity() == other.quantity() && one.isRise() == other.isRise();
  }

  private boolean isBusier(Change one, Change other) {
    return one.usual() == other.usual()
        ? changes.indexOf(one) < changes.indexOf(other)
        : one.usual() > other.usual();
  }

  /**
   * Whether it is a change of traffic at an entry or, without a graph, of most services and
   * requests.
   */
  boolean isFromUsers(Change change) {
    if (change.quantity() != Quantity.TRAFFIC) {
      return false;
    }
    List<Measured> traffic =
        series.stream().filter(each -> each.quantity() == Quantity.TRAFFIC).toList();
    if (calls.contains(change.service())) {
      return traffic.stream().noneMatch(each -> calls.isAbove(each.service(), change.service()));
    }
    List<Change> alike =
        changes.stream()
            .filter(each -> isAlike(each, change) && each.when().overlaps(change.when(), 0))
            .toList();
    double steady =
        traffic.stream()
            .filter(each -> alike.stream().noneMatch(other -> other.series().equals(each)))
            .mapToDouble(each -> each.curve().median())
            .sum();
    return 2 * alike.size() > traffic.size()
        && alike.stream().mapToDouble(Change::usual).sum() > steady;
  }

  private boolean has(String service, Predicate<Quantity> quantity) {
    return series.stream()
        .anyMatch(each -> each.service().equals(service) && quantity.test(each.quantity()));
  }

  /** Whether the data leaves open that the incident began in another than the first candidate. */
  private boolean isTied(String service) {
    String leader = order.get(0);
    if (service.equals(leader) || calls.isAbove(service, leader)) {
      return false;
    }
    boolean isLocal = strongest(first(), true) > 0;
    boolean isUnrelated = calls.contains(leader) && calls.contains(service);
    for (Change effect : first()) {
      for (Change each : changes) {
        if (each.service().equals(service) && each.when().overlaps(effect.when(), 0)) {
          boolean isOwn = own(service).contains(each);
          // A callee that is down and one that is no longer called both lose their traffic.
          boolean isSilenced =
              each.quantity() == Quantity.TRAFFIC
                  && each.level() < MIN_INHERITED * each.usual()
                  && (!isUnrelated || calls.from(leader).containsKey(service));
          if ((isOwn && score(service) >= TIE * score(leader))
              || (isOwn && !isLocal && !isUnrelated && canPassOn(each, effect))
              || (isSilenced && !isLocal && effect.quantity().isError())) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /**
   * The result.
   *
   * @param graph where the calls come from, for the summary
   */
  Ranking ranking(String graph) {
    List<Candidate> candidates =
        order.stream()
            .map(each -> new Candidate(each, !own(each).isEmpty(), isTied(each), evidence(each)))
            .toList();
    if (first().isEmpty()) {
      String none =
          changes.isEmpty()
              ? "No service has a lasting change."
              : "Each change can follow from another, so no origin is named.";
      return new Ranking(List.of(none), candidates);
    }
    String leader = order.get(0);
    List<String> tied =
        candidates.stream().filter(Candidate::isTied).map(Candidate::service).toList();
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
            .filter(each -> !has(each, quantity -> quantity.isLatency() || quantity.isError()))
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

  private List<String> evidence(String service) {
    return changes.stream()
        .filter(each -> each.service().equals(service))
        .sorted(Comparator.comparingDouble(each -> -each.strength()))
        .map(
            each ->
                each.describe()
                    + ("".equals(explanations.get(each))
                        ? ""
                        : " (" + explanations.get(each) + ")"))
        .toList();
  }
}
