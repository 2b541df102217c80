package dev.skew.map.schedule;

import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TuningTrial;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.SampleWarnings;
import dev.skew.world.sampling.UnresolvedLimit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The notes with which a tuning says which of its runs sampled traffic may have made wrong. */
public final class SampleNotes {

  private SampleNotes() {}

  /** The notes for runs of the user's own scenarios. */
  public static List<String> of(List<TrialOutcome> outcomes) {
    List<Scenario> scenarios =
        outcomes.stream()
            .flatMap(each -> each.trial().stream())
            .map(TuningTrial::scenario)
            .toList();
    Set<String> notes = new LinkedHashSet<>();
    scenarios.forEach(each -> SampleWarnings.ofUnequalSamples(each).ifPresent(notes::add));

    List<TrialOutcome> affected =
        outcomes.stream().filter(each -> !each.unresolvedInFault().isEmpty()).toList();
    if (!affected.isEmpty()) {
      notes.add(ofLimits(affected));
    }
    return List.copyOf(notes);
  }

  private static String ofLimits(List<TrialOutcome> affected) {
    List<UnresolvedLimit> limits =
        affected.stream().map(each -> each.unresolvedInFault().get(0)).toList();
    List<String> faults =
        affected.stream().map(each -> each.fault().orElseThrow().label()).distinct().toList();
    Model model = affected.get(0).trial().orElseThrow().scenario().model();
    return "%s This concerns %s."
        .formatted(SampleWarnings.ofLimits(limits, model).orElseThrow(), String.join(", ", faults));
  }
}
