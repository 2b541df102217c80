package dev.skew.training.review;

import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.LossReason;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.List;
import java.util.stream.Collectors;

/** Names the faults of a drill, and says what became of them. */
final class FaultText {

  private static final int MAX_NODES = 3;

  private FaultText() {}

  /** A fault's class and place, such as "partition on etcd-2, etcd-4". */
  static String name(HiddenFault fault) {
    return fault.what().label()
        + (fault.nodes().isEmpty() ? "" : " on " + Listing.of(fault.nodes(), MAX_NODES));
  }

  /** A sentence that names the faults; empty if none occurred. */
  static String cause(Score score) {
    List<HiddenFault> faults = score.faults().stream().map(Score.FaultScore::fault).toList();
    if (faults.isEmpty()) {
      return "";
    }
    if (faults.size() == 1) {
      HiddenFault only = faults.get(0);
      return "%s (%s).".formatted(name(only), FaultGrammar.inWords(only.command(), List.of()));
    }
    return faults.stream()
        .map(FaultText::name)
        .distinct()
        .collect(Collectors.joining("; ", "", "."));
  }

  /** A sentence that counts the faults that were detected and resolved. */
  static String summary(Score score) {
    if (score.faults().isEmpty()) {
      return "No fault occurred.";
    }
    long detected =
        score.faults().stream().filter(each -> Double.isFinite(each.detection().value())).count();
    long healed = score.faults().stream().filter(each -> hasHealed(each, score)).count();
    long resolved =
        score.faults().stream()
            .filter(each -> each.fault().isResolved() && each.resolution().medal() != Medal.NONE)
            .count();
    return "%s: %d detected, %d resolved%s."
        .formatted(
            Sentences.count(score.faults().size(), "fault"),
            detected,
            resolved,
            healed == 0 ? "" : ", " + healed + " healed without intervention");
  }

  /** A resolution is also left unscored if only the aftereffects of a repaired fault remain. */
  private static boolean hasHealed(Score.FaultScore fault, Score score) {
    boolean outlastsRepair =
        !fault.fault().isResolved()
            && score.outcome().flatMap(DrillOutcome::lostWrites).stream()
                .anyMatch(lost -> lost.byReason().containsKey(LossReason.AFTEREFFECT));
    return fault.resolution().medal() == Medal.NONE && !outlastsRepair;
  }
}
