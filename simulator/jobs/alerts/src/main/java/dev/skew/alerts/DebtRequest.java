package dev.skew.alerts;

import dev.skew.alerts.ledger.Decision;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.FileParser;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import java.nio.file.Path;

/**
 * Asks what a design decision costs. The constructor throws a {@link BadInputException} for fewer
 * than two seeds.
 *
 * @param without the workload before the decision
 * @param with the workload after it
 * @param lastSeed inclusive
 */
public record DebtRequest(
    Decision decision,
    ScenarioFile without,
    ScenarioFile with,
    long firstSeed,
    long lastSeed,
    OptionStyle style) {

  public static final int DEFAULT_SEED_COUNT = 10;

  /** A confidence interval needs this many seeds. */
  public static final int MIN_SEED_COUNT = 2;

  public DebtRequest {
    if (lastSeed - firstSeed < MIN_SEED_COUNT - 1) {
      throw style.invalid(
          "seeds", "a confidence interval requires at least two seeds, such as 1..10");
    }
  }

  /**
   * Applies a decision to its workload.
   *
   * @throws BadInputException if the workload lacks a setting that it changes, or becomes invalid
   */
  public static DebtRequest of(
      Decision decision, ScenarioFile workload, long firstSeed, long lastSeed, OptionStyle style) {
    String text =
        FileParser.parseInput(() -> decision.applyTo(workload.file().toString(), workload.text()));
    String name = workload.file() + " with the decision";
    Scenario changed = ScenarioFile.parse(name, text, workload.scenario().model());
    return new DebtRequest(
        decision,
        workload,
        new ScenarioFile(Path.of(name), text, changed),
        firstSeed,
        lastSeed,
        style);
  }
}
