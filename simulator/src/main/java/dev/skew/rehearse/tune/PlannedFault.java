package dev.skew.rehearse.tune;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.promql.Durations;
import java.util.Optional;

/**
 * A fault of an automatic plan.
 *
 * @param name the id of its timeline entry
 * @param isSustained whether it is injected once and cleared at the end of the fault period
 * @param every the interval at which it repeats during the fault period
 */
public record PlannedFault(
    String name, String description, String command, boolean isSustained, Optional<String> every) {

  public static PlannedFault sustained(String name, String description, String command) {
    return new PlannedFault(name, description, command, true, Optional.empty());
  }

  public static PlannedFault once(String name, String description, String command) {
    return new PlannedFault(name, description, command, false, Optional.empty());
  }

  public static PlannedFault repeated(
      String name, String description, String command, String every) {
    return new PlannedFault(name, description, command, false, Optional.of(every));
  }

  String timelineEntry(PlanTiming timing) {
    String period = isSustained ? "    for: " + Durations.format(timing.faultMillis()) + "\n" : "";
    String until = Durations.format(timing.warmUpMillis() + timing.faultMillis());
    return "  - id: "
        + name
        + "\n"
        + ("    comment: " + YamlText.blockValue(description) + "\n")
        + ("    at: " + Durations.format(timing.warmUpMillis()) + "\n")
        + every
            .map(interval -> "    every: " + interval + "\n    until: " + until + "\n")
            .orElse(period)
        + ("    fault: " + command + "\n");
  }
}
