package dev.skew.map.plan;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.tune.ApplicableFault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The catalog faults that apply to a team's system. All lists are in the order of the catalogs. */
public final class SystemFaults {

  /** Selects every fault, unless a component has this name. */
  private static final String ALL = "all";

  private final String systemName;
  private final Map<String, ApplicableFault> byName = new LinkedHashMap<>();
  private final List<ApplicableFault> standard;

  SystemFaults(String systemName, List<ApplicableFault> faults) {
    this.systemName = systemName;
    this.standard = ApplicableFault.standardAmong(faults);
    faults.forEach(each -> byName.put(each.name(), each));
    check(byName.size() == faults.size(), "two faults of %s have the same name", systemName);
  }

  public List<ApplicableFault> all() {
    return List.copyOf(byName.values());
  }

  /** The faults that take effect soon enough to be simulated. */
  List<ApplicableFault> timely() {
    return byName.values().stream().filter(ApplicableFault::isTimely).toList();
  }

  /** The faults that every coverage map has, whatever the rules. */
  List<ApplicableFault> standard() {
    return standard;
  }

  boolean isStandard(ApplicableFault fault) {
    return standard().stream().anyMatch(each -> each.name().equals(fault.name()));
  }

  public ApplicableFault named(String name) {
    return Objects.requireNonNull(byName.get(name), name);
  }

  /**
   * The faults that a user selects with the name of a fault, the name of a component, or {@code
   * all}.
   *
   * @throws IllegalArgumentException if the name is unknown, or none of its faults can be simulated
   */
  List<ApplicableFault> selectedBy(String name) {
    List<ApplicableFault> selected =
        byName.containsKey(name)
            ? List.of(named(name))
            : standard().stream().filter(each -> each.component().equals(name)).toList();
    if (selected.isEmpty() && name.equals(ALL)) {
      return all();
    }
    if (selected.isEmpty()) {
      String hint =
          Suggestions.closest(name, byName.keySet())
              .map(" (did you mean %s?)"::formatted)
              .orElse("");
      throw new IllegalArgumentException(
          "%s has no fault or component '%s'%s; skew tune --dry-run lists the faults of a system"
              .formatted(systemName, name, hint));
    }
    if (selected.stream().noneMatch(ApplicableFault::isTimely)) {
      throw new IllegalArgumentException(
          name + " hits a job that runs less than hourly; give it a shorter schedule to test it");
    }
    return selected;
  }
}
