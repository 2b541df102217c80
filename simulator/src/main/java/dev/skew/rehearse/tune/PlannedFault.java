package dev.skew.rehearse.tune;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.observe.promql.Durations;
import dev.skew.world.fault.grammar.ChaosLine;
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

  public static PlannedFault sustained(String name, String description, ChaosLine command) {
    return sustained(name, description, command.toString());
  }

  public static PlannedFault once(String name, String description, String command) {
    return new PlannedFault(name, description, command, false, Optional.empty());
  }

  public static PlannedFault once(String name, String description, ChaosLine command) {
    return once(name, description, command.toString());
  }

  public static PlannedFault repeated(
      String name, String description, String command, String every) {
    return new PlannedFault(name, description, command, false, Optional.of(every));
  }

  public static PlannedFault repeated(
      String name, String description, ChaosLine command, String every) {
    return repeated(name, description, command.toString(), every);
  }

  PlannedFault withCommand(String other) {
    return new PlannedFault(name, description, other, isSustained, every);
  }

  void writeEntry(YamlWriter yaml, PlanTiming timing) {
    yaml.beginItem()
        .put("id", name)
        .put("comment", description)
        .put("at", Durations.format(timing.warmUpMillis()));
    if (every.isPresent()) {
      yaml.put("every", every.get())
          .put("until", Durations.format(timing.warmUpMillis() + timing.faultMillis()));
    } else if (isSustained) {
      yaml.put("for", Durations.format(timing.faultMillis()));
    }
    yaml.put("fault", command).end();
  }
}
