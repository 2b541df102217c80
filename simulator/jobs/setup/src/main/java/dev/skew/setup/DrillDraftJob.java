package dev.skew.setup;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.runs.input.BadInputException;
import dev.skew.training.generate.IncidentGenerator;
import dev.skew.training.generate.NoIncidentException;
import java.util.Set;

/** Drafts a drill for {@code POST /api/drafts/drill}, with the generator of {@code skew train}. */
public final class DrillDraftJob {

  private static final long DEFAULT_SEED = 1;

  private DrillDraftJob() {}

  /**
   * Simulates faults until one makes a drill, which can take minutes.
   *
   * @throws BadInputException if the scenario file cannot be turned into a drill file
   */
  public static DrillDraftReport run(DrillDraftRequest request) throws NoIncidentException {
    long seed = request.seed().orElse(DEFAULT_SEED);
    try {
      IncidentGenerator generator =
          new IncidentGenerator(request.file().name(), request.file().text(), request.system());
      return new DrillDraftReport(
          request.fault().isPresent()
              ? generator.generate(request.fault().get(), seed, request.alerting())
              : generator.generate(seed, Set.of(), request.alerting()));
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    } catch (ScenarioException e) {
      throw new BadInputException(e.problems());
    }
  }
}
