package dev.skew.incidents.analysis;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the user wants to learn from the replay of an incident.
 *
 * @param chartsReplay whether to chart the replay beside the record
 * @param ruleCheck present to check whether the team's rules page before this page
 */
public record Questions(
    boolean chartsReplay,
    Optional<Shift> shift,
    ItemQuestions items,
    Optional<PageReference> ruleCheck) {

  public static final Questions NONE =
      new Questions(false, Optional.empty(), ItemQuestions.NONE, Optional.empty());
  public static final Questions REPLAY =
      new Questions(true, Optional.empty(), ItemQuestions.NONE, Optional.empty());
  public static final Questions SUGGESTIONS =
      new Questions(false, Optional.empty(), ItemQuestions.SUGGESTIONS, Optional.empty());

  public Questions {
    if (shift.isPresent() && items.compares()) {
      throw new BadInputException("give either a shift of the response or action items");
    }
    if (!(items.page() instanceof PageReference.Recorded)
        && !items.compares()
        && ruleCheck.isEmpty()) {
      throw new BadInputException(
          "a first page applies only to a rule check or to action items; add --check-rules, or checkRules in a request");
    }
  }

  public static Questions of(Shift shift) {
    return new Questions(false, Optional.of(shift), ItemQuestions.NONE, Optional.empty());
  }

  /** Takes questions that compare something. */
  public static Questions of(ItemQuestions items) {
    if (!items.compares()) {
      throw ItemQuestions.wrongCount();
    }
    return new Questions(/* chartsReplay= */ false, Optional.empty(), items, Optional.empty());
  }

  public static Questions ofRules(PageReference reference) {
    return new Questions(false, Optional.empty(), ItemQuestions.NONE, Optional.of(reference));
  }

  public boolean isEmpty() {
    return equals(NONE);
  }

  public boolean testsItems() {
    return items.savesCheck() || items.compares();
  }

  /** Whether an answer depends on the team's rules and routing. */
  public boolean usesMonitoring() {
    return testsItems() || ruleCheck.isPresent();
  }

  /** Whether an answer is a verdict on the real incident, and so rests on its recorded facts. */
  public boolean needsFacts() {
    return chartsReplay || shift.isPresent() || ruleCheck.isPresent();
  }

  /** The most simulations that the answers take on a draft. */
  public int runs() {
    return (chartsReplay ? 1 : 0)
        + (shift.isPresent() ? WhatIf.RUNS : 0)
        + items.runs()
        + (ruleCheck.isPresent() ? RuleCheck.RUNS : 0);
  }

  /**
   * The most simulations that the answers take on a given scenario, whose steps each answer checks.
   */
  int runs(Scenario scenario) {
    long checks =
        Stream.of(chartsReplay, shift.isPresent() || items.compares(), ruleCheck.isPresent())
            .filter(isAsked -> isAsked)
            .count();
    return runs() + (int) checks * StoryCheck.runs(scenario);
  }
}
