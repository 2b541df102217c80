package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.Optional;

/**
 * The hints of a fault class in a model: those of the catalog, or those that it was frozen with.
 */
final class ClassHints {

  private static final String FORMER_WHERE =
      "compare the deployed versions (dashboard truth-health, kubectl get pods)";
  private static final String FORMER_REPAIR =
      "return to one release, for a data store (kubectl rollout undo statefulset/{service})"
          + " or for a service (kubectl rollout undo deployment/{service})";

  private ClassHints() {}

  static String where(FaultClass faultClass, Model model) {
    return hasFormerHints(faultClass, model) ? FORMER_WHERE : faultClass.whereToLook();
  }

  static Optional<String> repair(FaultClass faultClass, Model model) {
    return hasFormerHints(faultClass, model)
        ? Optional.of(FORMER_REPAIR)
        : FaultTypes.repairOf(faultClass);
  }

  private static boolean hasFormerHints(FaultClass faultClass, Model model) {
    return faultClass.equals(FaultClass.VERSIONS) && !ModelFeature.EXACT_VERSION_HINTS.isIn(model);
  }
}
