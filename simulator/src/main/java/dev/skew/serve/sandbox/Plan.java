package dev.skew.serve.sandbox;

import dev.skew.rehearse.scenario.Model;
import java.time.Instant;
import java.util.List;

/**
 * What a sandbox is made from, and who may use it.
 *
 * @param scenarioFile the name of the file that the scenario was read from, for people
 * @param scenarioText the scenario as it stands in that file
 * @param ruleText a rule file to watch it by; empty for the shipped ones
 * @param omission what of the scenario does not happen
 * @param isDrill whether somebody without a token is on call, not the trainer
 * @param hintLevels how far hints about a fault go in a drill; see {@code DrillLog}
 * @param created by the machine's clock
 * @param model the number of its simulation model
 * @param builtInRules the built-in rule files at its creation; empty if it has rules of its own
 */
public record Plan(
    String scenarioFile,
    String scenarioText,
    long seed,
    String ruleText,
    Omission omission,
    boolean isDrill,
    int hintLevels,
    Keys keys,
    Instant created,
    int model,
    List<RuleText> builtInRules)
    implements Sent {

  /** The first release stored neither a model nor the built-in rules. */
  public Plan {
    model = model == 0 ? Model.UNVERSIONED.number() : model;
    builtInRules = builtInRules == null ? List.of() : List.copyOf(builtInRules);
  }

  /** A rule file. Its name appears in the Prometheus API. */
  public record RuleText(String file, String text) {}

  /** Hashes of the two tokens; see {@link Token}. */
  public record Keys(String trainer, String onCall) {}

  /**
   * Faults of the timeline that a fork leaves out.
   *
   * @param atNanos from when on
   * @param names as a fork knows them
   */
  public record Omission(long atNanos, List<String> names) {

    public static final Omission NONE = new Omission(0, List.of());

    public Omission {
      names = List.copyOf(names);
    }
  }
}
