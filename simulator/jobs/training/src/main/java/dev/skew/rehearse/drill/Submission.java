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

  /** Thrown for a submission that is late, invalid or ambiguous. */
  public static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient List<String> problems;

    private RefusedException(List<String> problems) {
      super(String.join("; ", problems));
      this.problems = problems;
    }

    public List<String> problems() {
      return problems;
    }
  }

  /** Reads a diagnosis, and refuses an ambiguous one with a question. */
  public Claim claim(String words) throws RefusedException {
    return claim(words, /* isByPerson= */ true);
  }

  /**
   * Reads a diagnosis from any client, and refuses an ambiguous one with a question.
   *
   * @param isByPerson false for a script or a program; only model 5 tells the two apart
   */
  public Claim claim(String words, boolean isByPerson) throws RefusedException {
    Claim claim = read(words);
    Optional<String> question = AmbiguousClaims.question(claim, scenario, isByPerson);
    if (question.isPresent()) {
      throw new RefusedException(List.of(question.get()));
    }
    return claim;
  }

  private Claim read(String words) throws RefusedException {
    requireInTime();
    try {
      return new ClaimReader(scenario).read(who, atNanos, words);
    } catch (DrillSyntaxException e) {
      throw new RefusedException(e.problems());
    }
  }

  /** What the debrief shows of a claim that was refused. */
  public Remark refusedClaim(String words, RefusedException refusal) {
    return Remark.refusedClaim(who, atNanos, words, String.valueOf(refusal.getMessage()));
  }

  public HintRequest hintRequest() throws RefusedException {
    requireInTime();
    return new HintRequest(who, atNanos);
  }

  /** Reads the arguments of the shell command. */
  public Remark statusUpdate(List<String> shellWords) throws RefusedException {
    requireInTime();
    try {
      return statusUpdate(UpdateRequest.parse(shellWords));
    } catch (DrillSyntaxException e) {
      throw new RefusedException(e.problems());
    }
  }

  public Remark statusUpdate(UpdateRequest request) throws RefusedException {
    requireInTime();
    try {
      UpdateFacts facts = request.factsAt(atNanos);
      Remark update = Remark.statusUpdate(who, atNanos, request.text());
      boolean isTextEnough = !ModelFeature.STRUCTURED_UPDATES.isIn(scenario.model());
      return isTextEnough && facts.equals(UpdateFacts.NONE) ? update : update.withFacts(facts);
    } catch (DrillSyntaxException e) {
      throw new RefusedException(e.problems());
    }
  }

  private void requireInTime() throws RefusedException {
    if (isLate) {
      throw new RefusedException(List.of("the drill has ended"));
    }
  }
}
