package dev.skew.rehearse.drill;

import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether claims were true, and explains those that were no complete diagnosis.
 *
 * @param isSymptom whether a claim describes what the system showed at the time
 */
record ClaimJudge(List<HiddenFault> faults, Predicate<Claim> isSymptom) {

  boolean isTrue(Claim claim) {
    return claim.faultClass() == null
        ? first(fault -> fault.isActiveAt(claim.atNanos())).isEmpty()
        : first(fault -> fault.isDetectedBy(claim, faults)).isPresent() || isSymptom.test(claim);
  }

  /** Returns an empty string for a complete diagnosis. */
  String explain(Claim claim) {
    FaultClass claimed = claim.faultClass();
    if (claimed == null) {
      return first(fault -> fault.isActiveAt(claim.atNanos()))
          .map(fault -> "The system was not healthy. " + answer(fault))
          .orElse("");
    }
    if (first(fault -> fault.isDiagnosedBy(claim, faults)).isPresent()) {
      return "";
    }
    Optional<HiddenFault> detected = first(fault -> fault.isDetectedBy(claim, faults));
    if (detected.isPresent()) {
      return "True, but less exact than the diagnosis. " + answer(detected.get());
    }
    if (isSymptom.test(claim)) {
      return "A true symptom, which costs nothing, but not the cause.";
    }
    return explainWrong(claim, claimed);
  }

  private String explainWrong(Claim claim, FaultClass claimed) {
    List<HiddenFault> open =
        faults.stream().filter(fault -> fault.isObservableAt(claim.atNanos())).toList();
    for (HiddenFault fault : open) {
      if (isOfClass(fault, claimed)) {
        return "The right class in the wrong place. " + answer(fault);
      }
    }
    Optional<HiddenFault> mistimed = first(fault -> isOfClass(fault, claimed));
    if (mistimed.isPresent()) {
      return claim.atNanos() < mistimed.get().startNanos()
          ? "No fault of that class had begun yet."
          : "The fault of that class had ended too long before.";
    }
    if (open.isEmpty()) {
      return "No fault was present at that time.";
    }
    String denial = "The cause was not %s (%s). ".formatted(claimed.label(), claimed.description());
    List<HiddenFault> located =
        open.stream().filter(fault -> fault.isLocatedBy(claim, faults)).toList();
    List<HiddenFault> meant = located.isEmpty() ? open : located;
    return denial + (meant.size() == 1 ? answer(meant.get(0)) : answers(meant));
  }

  /** Includes the general classes, such as a partition for a qdisc, but no symptom of a service. */
  private static boolean isOfClass(HiddenFault fault, FaultClass claimed) {
    return fault.causes().contains(claimed)
        || (fault.classes().contains(claimed) && !AnswerKey.SERVICE_SYMPTOMS.contains(claimed))
        || fault.what().general().equals(Optional.of(claimed));
  }

  private static String answers(List<HiddenFault> meant) {
    return meant.stream()
        .map(fault -> '"' + fault.answer() + '"')
        .collect(Collectors.joining(", ", "The answers were ", "."));
  }

  private static String answer(HiddenFault fault) {
    return "The answer was \"%s\" (%s). To find it, %s."
        .formatted(fault.answer(), fault.what().description(), fault.where());
  }

  private Optional<HiddenFault> first(Predicate<HiddenFault> condition) {
    return faults.stream().filter(condition).findFirst();
  }
}
