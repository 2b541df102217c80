package dev.skew.rehearse.run;

import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioCopy;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Keeps a scenario's traffic running for as long as a drill lasts. */
public final class DrillTraffic {

  private DrillTraffic() {}

  /**
   * Removes the stop time of the workloads that stop last on each target. A workload that stops
   * while others continue is part of the incident, and keeps its stop time. Lost writes do not stop
   * the run, because a correct repair, such as restoring a snapshot, can lose some.
   */
  public static Scenario continued(Scenario scenario) {
    if (!scenario.model().scoresOutcomes()) {
      return scenario;
    }
    List<Workload> all = scenario.workloads();
    return new ScenarioCopy(scenario)
        .machinery(machinery(scenario))
        .workloads(
            all.stream().map(each -> stopsLast(each, all) ? each.withStop(null) : each).toList())
        .expect(toleratingDataLoss(scenario))
        .build();
  }

  /**
   * Continues the traffic, and drops the recorded responses of a story, which are the trainee's
   * task.
   */
  public static Scenario ofDrill(Scenario scenario) {
    Story story = scenario.story();
    if (story.isEmpty()) {
      return continued(scenario);
    }
    List<Expectation> expect = new ArrayList<>(scenario.expect());
    story.checkedInvariants().forEach(each -> expect.add(open(each)));
    return continued(scenario.withStory(story.asDrill(scenario.model())).withExpect(expect));
  }

  /** The expectation that keeps a drill going after a violation, and asks for no check. */
  static Expectation open(Invariant invariant) {
    return new Expectation(
        new Expectation.Probe.OfInvariant(invariant, Expectation.Verdict.OPEN),
        Expectation.Span.WHOLE,
        Expectation.Seeds.EVERY,
        null,
        "a drill scores data loss instead");
  }

  /** Applies {@code drill.beacons}. */
  private static Scenario.Machinery machinery(Scenario scenario) {
    Scenario.Machinery given = scenario.machinery();
    if (scenario.drill().map(DrillPart::beacons).orElse(true)
        || !ModelFeature.REPAIR_SCORING.isIn(scenario.model())) {
      return given;
    }
    return new Scenario.Machinery(
        given.clocks(),
        given.links(),
        given.nodes(),
        given.retention(),
        given.sections().stream()
            .map(each -> each instanceof StoreSettings store ? store.withoutBeacons() : each)
            .toList());
  }

  /** Adds what keeps a run going after it has lost writes, or has had two writers for some data. */
  public static List<Expectation> toleratingDataLoss(Scenario scenario) {
    List<Expectation> expected = scenario.expect();
    List<Invariant> ofData =
        new ArrayList<>(List.of(Invariant.ACKNOWLEDGED_WRITES, Invariant.LINEARIZABILITY));
    if (scenario.workloads().stream().anyMatch(each -> each.update().isPresent())) {
      ofData.add(Invariant.NO_LOST_UPDATES);
    }
    SystemSchema.all().stream()
        .filter(system -> !scenario.topology().withRole(system.name()).isEmpty())
        .forEach(system -> ofData.addAll(system.splitBrainInvariants()));
    List<Expectation> all = new ArrayList<>(expected);
    for (Invariant invariant : ofData) {
      boolean isTolerated =
          expected.stream()
              .anyMatch(
                  each ->
                      each.probe() instanceof Expectation.Probe.OfInvariant probe
                          && probe.invariant() == invariant
                          && probe.verdict() != Expectation.Verdict.HOLDS);
      if (!isTolerated) {
        all.add(open(invariant));
      }
    }
    return all;
  }

  private static boolean stopsLast(Workload workload, List<Workload> all) {
    Duration stop = workload.stop();
    return stop != null
        && all.stream()
            .filter(other -> other.targetName().equals(workload.targetName()))
            .map(Workload::stop)
            .allMatch(other -> other != null && other.compareTo(stop) <= 0);
  }
}
