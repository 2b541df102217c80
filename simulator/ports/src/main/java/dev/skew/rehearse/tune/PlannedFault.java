package dev.skew.rehearse.tune;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.observe.promql.Durations;
import java.util.Optional;

/**
 * A fault of an automatic plan.
 *
 * @param name the id of its timeline entry
 * @param isSustained whether it is injected once and cleared at the end of the fault period
 * @param every the interval at which it repeats during the fault period
 * @param family the faults of one family differ only in size
 * @param size its rank in the family, from 1; larger is worse
 * @param hurtsUsers whether requests fail or become slow, so that someone should be paged
 * @param use empty if it is aimed at every rule that reads its system
 * @param incident empty if no incident is generated from it
 */
public record PlannedFault(
    String name,
    String description,
    String command,
    boolean isSustained,
    Optional<String> every,
    String family,
    int size,
    boolean hurtsUsers,
    Optional<FaultUse> use,
    Optional<IncidentRecipe> incident) {

  /** A fault that is the only one of its family, and runs for every rule of its system. */
  public PlannedFault(
      String name,
      String description,
      String command,
      boolean isSustained,
      Optional<String> every) {
    this(
        name,
        description,
        command,
        isSustained,
        every,
        name,
        1,
        /* hurtsUsers= */ false,
        Optional.empty(),
        Optional.empty());
  }

  public static PlannedFault sustained(String name, String description, String command) {
    return new PlannedFault(name, description, command, /* isSustained= */ true, Optional.empty());
  }

  public static PlannedFault once(String name, String description, String command) {
    return new PlannedFault(name, description, command, /* isSustained= */ false, Optional.empty());
  }

  public static PlannedFault repeated(
      String name, String description, String command, String every) {
    return new PlannedFault(name, description, command, false, Optional.of(every));
  }

  /** A command of a catalog, for a fault of this length. */
  public static String lasting(String command, long millis) {
    return command
        .replace("${duration}", Durations.format(millis))
        .replace("${afterFirstMinute}", Durations.format(Math.max(0, millis - 60_000)));
  }

  PlannedFault withUse(FaultUse other) {
    return new PlannedFault(
        name,
        description,
        command,
        isSustained,
        every,
        family,
        size,
        hurtsUsers,
        Optional.of(other),
        incident);
  }

  PlannedFault withCommand(String other) {
    return new PlannedFault(
        name, description, other, isSustained, every, family, size, hurtsUsers, use, incident);
  }

  void writeEntry(YamlWriter yaml, long startMillis, long millis) {
    yaml.beginItem()
        .put("id", name)
        .put("comment", description)
        .put("at", Durations.format(startMillis));
    if (every.isPresent()) {
      yaml.put("every", every.get()).put("until", Durations.format(startMillis + millis));
    } else if (isSustained) {
      yaml.put("for", Durations.format(millis));
    }
    yaml.put("fault", lasting(command, millis)).end();
  }
}
