package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.impact.InvalidAnswerException;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.PlannedFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The faults of the catalogs that apply to a system, as causes of an incident at one service. */
final class Mechanisms {

  /** Faults of monitoring, and those that differ from another one only in their status. */
  private static final Pattern NOT_OFFERED = Pattern.compile(" scrape |--status |fail-once");

  /** Every name that is accepted. */
  private final Map<String, Mechanism> byName = new LinkedHashMap<>();

  /** The names of each kind on its components. Never iterated. */
  private final Map<String, Set<String>> families = new HashMap<>();

  /** The largest fault of each kind, by that kind. */
  private final Map<String, Mechanism> offered = new LinkedHashMap<>();

  /**
   * A name without a component means the affected service, or else the likeliest other one: a
   * provider, a database, a cluster, and then the first service.
   */
  Mechanisms(Scenario system, String affected) {
    for (ApplicableFault each : likeliestFirst(ApplicableFaults.of(system).faults(), affected)) {
      if (!offered.containsKey(each.kind())
          && !NOT_OFFERED.matcher(each.fault().command()).find()) {
        offered.put(each.kind(), named(each.kind(), each));
      }
      families
          .computeIfAbsent(each.kind(), kind -> new LinkedHashSet<>())
          .add(each.fault().family());
      Stream.of(each.kind(), each.fault().family(), each.entry().fault().name(), each.name())
          .forEach(alias -> byName.putIfAbsent(alias, named(alias, each)));
    }
  }

  /** Orders faults by their component, and those of one component from the largest. */
  private static List<ApplicableFault> likeliestFirst(List<ApplicableFault> all, String affected) {
    List<String> backends =
        Stream.concat(
                all.stream().filter(each -> each.target().kind().equals("database")),
                all.stream().filter(each -> each.target().isWholeRole()))
            .map(ApplicableFault::component)
            .toList();
    Function<ApplicableFault, Suspect> suspect = each -> Suspect.of(each, affected, backends);
    return all.stream()
        .sorted(
            Comparator.comparing(suspect)
                .thenComparingInt(
                    each ->
                        suspect.apply(each) == Suspect.BACKEND
                            ? backends.indexOf(each.component())
                            : 0)
                .thenComparing(each -> -each.fault().size()))
        .toList();
  }

  /** The kinds of component in which a cause is looked for, the likeliest first. */
  private enum Suspect {
    AFFECTED_COMPONENT,
    PROVIDER,
    /** A database or a cluster. */
    BACKEND,
    OTHER;

    static Suspect of(ApplicableFault fault, String affected, List<String> backends) {
      if (fault.target().kind().equals("external")) {
        return PROVIDER;
      }
      if (fault.component().equals(affected)) {
        return AFFECTED_COMPONENT;
      }
      return backends.contains(fault.component()) ? BACKEND : OTHER;
    }
  }

  private static Mechanism named(String name, ApplicableFault applicable) {
    PlannedFault fault = applicable.fault();
    return new Mechanism(
        name,
        fault.description(),
        applicable.component(),
        fault.command().stripTrailing(),
        fault.every(),
        Duration.ofMillis(fault.use().map(FaultUse::buildUpMillis).orElse(0L)));
  }

  Mechanism get(String name) {
    Mechanism found = byName.get(name);
    if (found == null) {
      String hint = Suggestions.hint(name, offered.keySet().stream().limit(200).toList());
      throw new InvalidAnswerException(
          Topic.CAUSE, "no fault " + name + " applies to this system" + hint);
    }
    return found;
  }

  /** The offered faults, first those whose words the record uses most. */
  List<Draft.Proposal> rankedBy(Timeline timeline) {
    return new WordOverlap(timeline, List.copyOf(offered.values()))
        .ranked().stream().map(this::proposal).toList();
  }

  private Draft.Proposal proposal(Mechanism fault) {
    List<String> onOtherComponents =
        families.getOrDefault(fault.name(), Set.of()).stream().skip(1).toList();
    return new Draft.Proposal(
        fault.name(), fault.description(), fault.component(), onOtherComponents);
  }
}
