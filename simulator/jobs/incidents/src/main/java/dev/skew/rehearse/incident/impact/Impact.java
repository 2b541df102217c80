package dev.skew.rehearse.incident.impact;

import static dev.skew.kernel.Checks.check;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What an incident did to users. A fact is empty if it is not known.
 *
 * @param affected a valid service name
 * @param start an offset of the timeline, in nanoseconds
 * @param end an offset of the timeline, in nanoseconds; after the start
 * @param cause a general kind, which only the user gives
 * @param status the HTTP status of the failed requests
 * @param chain the cause as faults of the catalog, instead of a general kind
 */
public record Impact(
    Optional<Fact<String>> affected,
    Optional<Fact<Severity>> severity,
    Optional<Fact<Long>> start,
    Optional<Fact<Long>> end,
    Optional<Fact<Ending>> ending,
    Optional<Fact<Cause>> cause,
    Optional<Fact<Integer>> status,
    Optional<Fact<Phases>> phases,
    Optional<Fact<CauseChain>> chain) {

  public static final Impact UNKNOWN =
      new Impact(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  public Impact {
    check(
        start.isEmpty() || end.isEmpty() || start.get().value() < end.get().value(),
        "an impact ends after it starts");
  }

  /** An impact of constant size, without a status. */
  public Impact(
      Optional<Fact<String>> affected,
      Optional<Fact<Severity>> severity,
      Optional<Fact<Long>> start,
      Optional<Fact<Long>> end,
      Optional<Fact<Ending>> ending,
      Optional<Fact<Cause>> cause) {
    this(
        affected,
        severity,
        start,
        end,
        ending,
        cause,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public Impact withAffected(Optional<Fact<String>> service) {
    return new Impact(service, severity, start, end, ending, cause, status, phases, chain);
  }

  /** The least share above zero of the {@link #shares}; empty without phases. */
  public Optional<Double> leastShare() {
    return shares().values().stream().filter(each -> each > 0).min(Double::compare);
  }

  /** The share of failed requests from each time on; empty unless it changes during the impact. */
  public NavigableMap<Long, Double> shares() {
    NavigableMap<Long, Double> all = new TreeMap<>();
    Severity size = severity.map(Fact::value).orElse(new Severity.Errors(1));
    if (start.isPresent()
        && end.isPresent()
        && phases.isPresent()
        && size instanceof Severity.Errors errors) {
      long from = start.get().value();
      all.put(from, errors.share());
      NavigableMap<Long, Double> stated = phases.get().value().shares();
      stated.headMap(end.get().value()).forEach((at, share) -> all.put(Math.max(at, from), share));
    }
    return all.size() > 1 && Collections.max(all.values()) > 0 ? all : new TreeMap<>();
  }

  public Optional<? extends Fact<?>> fact(Topic topic) {
    return switch (topic) {
      case AFFECTED -> affected;
      case SEVERITY -> severity;
      case START -> start;
      case END -> end;
      case ENDING -> ending;
      case CAUSE -> chain.isPresent() ? chain : cause;
      case STATUS -> status;
      case PHASES -> phases;
    };
  }
}
