package dev.skew.training.generate;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Generates incidents for a scenario. A seed selects one fault and one component. If that incident
 * fails its {@link Trial}, the seed leads to another seed.
 */
public final class IncidentGenerator {
  private static final int MAX_TRIALS = 30;

  /** A kind that never hurts this system stays unseen, and must not delay every start. */
  private static final int MAX_UNSEEN_TRIALS = 8;

  /** One unhealthy start can be chance. */
  private static final int MAX_UNHEALTHY = 3;

  private static final String UNHEALTHY =
      "without a fault, too many of its requests fail or take over 1 s, so no drill could be resolved; lower its errors, latency or load";

  private static final int MAX_DRAWS = 10_000;
  private static final long MAX_SEED = 999_999_999;

  private final String file;
  private final Scenario scenario;
  private final DrillWriter writer;
  private final List<List<Candidate>> kinds;

  /**
   * @param text the file from which the scenario was read; its timeline is not used
   * @throws NoIncidentException if no fault can apply to the scenario
   */
  public IncidentGenerator(String file, String text, Scenario scenario)
      throws NoIncidentException, BadFileException {
    if (!scenario.model().scoresMistakes()) {
      throw new NoIncidentException("incidents need model 3 or later; remove the key model");
    }
    if (scenario.workloads().isEmpty()) {
      throw new NoIncidentException("no fault can hurt users who send no requests; add workloads");
    }
    this.file = file;
    this.scenario = scenario;
    this.writer = new DrillWriter(new ScenarioSections(file, text, scenario));
    this.kinds = List.copyOf(Candidate.of(scenario).values());
    if (kinds.isEmpty()) {
      throw new NoIncidentException(
          "the fault catalogs have no incident for its systems; write a drill instead");
    }
  }

  /**
   * Finds an incident. The seed of the result selects it at once, whatever was seen.
   *
   * @param seen the kinds to avoid
   * @param alerting the rules that trigger the scenario's auto-remediations
   */
  public GeneratedIncident generate(long firstSeed, Set<String> seen, AlertingConfig alerting)
      throws NoIncidentException, ScenarioException {
    Map<Candidate, Trial.Verdict> failed = new LinkedHashMap<>();
    long seed = firstSeed;
    for (int draw = 0; draw < MAX_DRAWS && failed.size() < MAX_TRIALS; draw++, seed = next(seed)) {
      Candidate fault = select(seed);
      boolean wantsUnseen = failed.size() < MAX_UNSEEN_TRIALS && draw < MAX_DRAWS / 2;
      if (failed.containsKey(fault) || (wantsUnseen && seen.contains(fault.kind()))) {
        continue;
      }
      GeneratedIncident incident = write(fault, seed);
      Trial.Verdict verdict = verify(incident, fault, alerting);
      if (verdict == Trial.Verdict.PLAYABLE) {
        return incident;
      }
      failed.put(fault, verdict);
      if (Collections.frequency(failed.values(), Trial.Verdict.UNHEALTHY_BEFORE) == MAX_UNHEALTHY) {
        throw new NoIncidentException(UNHEALTHY);
      }
    }
    throw new NoIncidentException(
        "of %d faults, %d did not hurt users for 3 minutes, and the repair of the others did not resolve the drill; try another seed, or write a drill"
            .formatted(
                failed.size(), Collections.frequency(failed.values(), Trial.Verdict.HARMLESS)));
  }

  /**
   * The incident of one fault. The seed selects only its time and the harmless release.
   *
   * @param name the name of an applicable fault
   */
  public GeneratedIncident generate(String name, long seed, AlertingConfig alerting)
      throws NoIncidentException, ScenarioException {
    Candidate fault = Candidate.named(scenario, name);
    GeneratedIncident incident = write(fault, seed);
    return switch (verify(incident, fault, alerting)) {
      case PLAYABLE -> incident;
      case UNHEALTHY_BEFORE -> throw new NoIncidentException(UNHEALTHY);
      case HARMLESS ->
          throw new NoIncidentException(
              "%s does not hurt users enough: with seed %d, it does not make 5%% of all requests fail or take over 1 s for 3 minutes"
                  .formatted(name, seed));
      case NOT_REPAIRED ->
          throw new NoIncidentException(
              "with seed %d, the repair of %s does not resolve the drill within 5 minutes: %s"
                  .formatted(seed, name, String.join("; ", fault.recipe().repair())));
    };
  }

  private GeneratedIncident write(Candidate fault, long seed) throws ScenarioException {
    String text = writer.write(fault, seed);
    return new GeneratedIncident(
        seed, text, ScenarioReader.read(file, text), String.join("\n", fault.response()) + "\n");
  }

  private Trial.Verdict verify(
      GeneratedIncident incident, Candidate fault, AlertingConfig alerting) {
    Scenario drill = incident.scenario().withMonitoring(scenario.monitoring());
    return Trial.run(drill, incident.seed(), fault, alerting);
  }

  /** Kinds are equally likely, however many components they can hit. */
  Candidate select(long seed) {
    RandomSource random = new Seed(seed).fork("incident", "fault").random();
    List<Candidate> kind = kinds.get(random.nextInt(kinds.size()));
    return kind.get(random.nextInt(kind.size()));
  }

  private static long next(long seed) {
    return 1 + new Seed(seed).fork("incident", "next").random().nextLong(MAX_SEED);
  }
}
