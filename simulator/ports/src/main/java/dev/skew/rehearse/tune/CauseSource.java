package dev.skew.rehearse.tune;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.plugin.Plugin;
import java.util.List;
import java.util.Optional;

/** What a system adds to the causes that {@code skew import} can replay. */
public interface CauseSource extends Plugin {

  /**
   * Faults that only incidents use, from {@code causes.yaml} beside the class. Where one applies,
   * it replaces a planned fault of the same name. What follows {@code sleep ${duration}} in a
   * command is the repair with which the responders end the incident.
   */
  default List<CatalogEntry> causes() {
    return FaultCatalog.read(getClass(), "causes.yaml");
  }

  /**
   * The parts that it adds to a drafted system, in the format that {@code SystemPart} of the
   * incidents job describes.
   */
  default String draftParts() {
    return BundledText.read(getClass(), "draft-parts.yaml");
  }

  /** What a system lacks for a fault although it accepts the command, as in "it lacks Patroni". */
  default Optional<String> lackFor(PlannedFault fault, Scenario system) {
    return Optional.empty();
  }
}
