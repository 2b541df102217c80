package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.CauseSchedule.Timed;
import dev.skew.rehearse.incident.impact.CauseChain.Link;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Impact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Gives the causes that the user named their order, their leads and their lengths. */
record ChainTiming(Impact impact, Mechanisms catalog) {

  /** The time between the faults of a chain, unless the user gives their leads. */
  private static final Duration STEP = Duration.ofMinutes(2);

  /** How long the trigger of a weakness lasts by default, which is enough for a failover. */
  private static final Duration TRIGGER = Duration.ofSeconds(90);

  /**
   * The faults in their order, but with weaknesses and then failures of monitoring first. Each
   * begins before its successor, or with it.
   *
   * @param sizing gives the last one the recorded size, unless it only sets off a weakness
   */
  List<Timed> faults(UnaryOperator<Mechanism> sizing) {
    List<Link> links = new ArrayList<>(impact.chain().orElseThrow().value().links());
    links.sort(
        Comparator.comparing((Link link) -> !catalog.get(link.name()).isWeakness())
            .thenComparing(link -> !catalog.get(link.name()).breaksMonitoring()));
    boolean hasWeakness = catalog.get(links.get(0).name()).isWeakness();
    List<Timed> chain = new ArrayList<>();
    for (int i = links.size() - 1; i >= 0; i--) {
      Link link = links.get(i);
      Mechanism listed = catalog.get(link.name());
      Mechanism fault = chain.isEmpty() && !hasWeakness ? sizing.apply(listed) : listed;
      Duration lead =
          link.lead().orElse(Collections.max(List.of(minLead(link, fault, chain), fault.leadUp())));
      boolean isTrigger = hasWeakness && chain.isEmpty() && !fault.isWeakness();
      Optional<Duration> length =
          isTrigger && link.length().isEmpty()
              ? Optional.of(lead.plus(triggerLength()))
              : link.length();
      chain.add(0, new Timed(link.size().map(fault::withSize).orElse(fault), lead, length));
    }
    return LostMembers.assign(chain, catalog.topology());
  }

  private static Duration minLead(Link link, Mechanism fault, List<Timed> later) {
    if (later.isEmpty()) {
      return Duration.ZERO;
    }
    if (fault.isWeakness()) {
      return Collections.max(later.stream().map(Timed::lead).toList()).plus(STEP);
    }
    return later.get(0).lead().plus(link.precedesNext() ? STEP : Duration.ZERO);
  }

  /** The length of the trigger, which is at most half of the impact. */
  private Duration triggerLength() {
    long startNanos = impact.start().orElseThrow().value();
    return impact
        .end()
        .map(Fact::value)
        .map(end -> Duration.ofNanos((end - startNanos) / 2))
        .filter(half -> half.compareTo(TRIGGER) < 0)
        .orElse(TRIGGER);
  }
}
