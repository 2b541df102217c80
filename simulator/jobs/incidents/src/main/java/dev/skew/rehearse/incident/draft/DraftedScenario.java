package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Replayed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes a draft in a scenario file, which its user may have edited since. */
public final class DraftedScenario {

  private static final Pattern DRAFTED_ID =
      Pattern.compile("(" + ImpactReplay.ID + "|(row|metrics)-\\d+)(-\\d+)?");

  private DraftedScenario() {}

  /** A draft without a fault has neither the key nor an entry, so only its description remains. */
  static boolean isDraft(Scenario scenario) {
    return scenario.replay().isPresent()
        || scenario.timeline().stream().anyMatch(DraftedScenario::isDrafted)
        || scenario.description().strip().equals(ScenarioText.DESCRIPTION);
  }

  /**
   * What a scenario replays. Skew 1.0 did not write the {@code replay} key, so without it the
   * faults decide.
   *
   * @param record what the incident's records give if they are drafted now
   * @return empty if a fault can stand for either a cause or a symptom
   */
  public static Optional<Replayed> replayed(Scenario scenario, Optional<Draft> record) {
    if (scenario.replay().isPresent()) {
      return scenario.replay();
    }
    if (scenario.timeline().stream().noneMatch(entry -> mayBeSymptom(entry, scenario))) {
      return Optional.of(Replayed.CAUSE);
    }
    return record
        .filter(draft -> draft.scenario().timeline().equals(scenario.timeline()))
        .flatMap(draft -> draft.kind().replayed());
  }

  private static boolean isDrafted(TimelineEntry entry) {
    return DRAFTED_ID.matcher(entry.id()).matches();
  }

  private static boolean mayBeSymptom(TimelineEntry entry, Scenario scenario) {
    if (!isDrafted(entry)) {
      return false;
    }
    String command = FaultGrammar.render(entry.script());
    CallGraph graph = scenario.machinery().services();
    // The failure of an outside provider is a cause.
    return graph.serviceNames().stream()
        .filter(service -> !(graph.application().kindOf(service) instanceof Kind.External))
        .anyMatch(service -> ImpactCommand.replaysSymptom(command, service));
  }
}
