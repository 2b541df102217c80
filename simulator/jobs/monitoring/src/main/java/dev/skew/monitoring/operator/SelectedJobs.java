package dev.skew.monitoring.operator;

import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The values of {@code job} that rules select. Those such as {@code shop/cart} tell where a monitor
 * is expected.
 */
final class SelectedJobs {
  /** The names of jobs, by their last segment. */
  private final Map<String, Set<String>> byName = new TreeMap<>();

  SelectedJobs(List<RuleUnit> units) {
    units.stream()
        .filter(unit -> unit.resource().isPresent())
        .flatMap(RuleUnit::selectors)
        .flatMap(selector -> selector.matchers().stream())
        .filter(each -> each.name().equals("job") && each.kind() == LabelMatcher.Kind.EQUAL)
        .map(LabelMatcher::value)
        .forEach(
            job -> byName.computeIfAbsent(FileNames.last(job), key -> new TreeSet<>()).add(job));
  }

  /** The namespace in the job label of a monitor; empty unless the rules agree on one. */
  Optional<String> namespaceOf(Manifest monitor) {
    MonitorKind kind = MonitorKind.of(monitor);
    if (kind == MonitorKind.SERVICE) {
      return Optional.empty();
    }
    int length = kind == MonitorKind.POD ? 2 : 3;
    List<String> namespaces =
        byName.getOrDefault(monitor.name(), Set.of()).stream()
            .map(job -> List.of(job.split("/", -1)))
            .filter(segments -> segments.size() == length)
            .map(segments -> segments.get(length - 2))
            .filter(name -> name.matches("[a-z\\d-]+"))
            .distinct()
            .toList();
    return namespaces.size() == 1 ? Optional.of(namespaces.get(0)) : Optional.empty();
  }
}
