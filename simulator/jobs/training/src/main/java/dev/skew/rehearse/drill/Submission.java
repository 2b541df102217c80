package dev.skew.rehearse.drill;

import dev.skew.rehearse.drill.DrillLog.HintRequest;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a drill accepts what a responder submits at one moment: a claim, a hint request
 * or a status update. A {@link DrillSession} keeps the result in memory, and a server in its
 * journal.
 *
 * @param isLate whether the drill has ended
 */
public record Submission(Scenario scenario, String who, long atNanos, boolean isLate) {

  /** Reads a diagnosis, and refuses an ambiguous one with a question. */
  public Claim claim(String words) throws DrillInputException {
    return claim(words, /* isByPerson= */ true);
  }

  /**
   * Reads a diagnosis from any client, and refuses an ambiguous one with a question.
   *
   * @param isByPerson false for a script or a program; only model 5 tells the two apart
   */
  public Claim claim(String words, boolean isByPerson) throws DrillInputException {
    requireInTime();
    Claim claim = new ClaimReader(scenario).read(who, atNanos, words);
    Optional<String> question = AmbiguousClaims.question(claim, scenario, isByPerson);
    if (question.isPresent()) {
      throw new DrillInputException(List.of(question.get()));
    }
    return claim;
  }

  /** What the debrief shows of a claim that was refused. */
  public Remark refusedClaim(String words, DrillInputException refusal) {
    return Remark.refusedClaim(who, atNanos, words, String.valueOf(refusal.getMessage()));
  }

  public HintRequest hintRequest() throws DrillInputException {
    requireInTime();
    return new HintRequest(who, atNanos);
  }

  /** Reads the arguments of the shell command. */
  public Remark statusUpdate(List<String> shellWords) throws DrillInputException {
    requireInTime();
    return statusUpdate(UpdateRequest.parse(shellWords));
  }

  public Remark statusUpdate(UpdateRequest request) throws DrillInputException {
    requireInTime();
    UpdateFacts facts = request.factsAt(atNanos);
    Remark update = Remark.statusUpdate(who, atNanos, request.text());
    boolean isTextEnough = !ModelFeature.STRUCTURED_UPDATES.isIn(scenario.model());
    return isTextEnough && facts.equals(UpdateFacts.NONE) ? update : update.withFacts(facts);
  }

  private void requireInTime() throws DrillInputException {
    if (isLate) {
      throw new DrillInputException(List.of("the drill has ended"));
    }
  }
}
