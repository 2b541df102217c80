package dev.skew.incidents.analysis;

import dev.skew.runs.input.BadInputException;
import java.util.List;
import java.util.Optional;

/**
 * What the user wants to learn from the replay of an incident.
 *
 * @param chartsReplay whether to chart the replay beside the record
 * @param items action items, each of which is compared with the replay
 * @param savesCheck whether to make a regression check with all items
 * @param suggestsItems whether to list the action items that fit the system
 * @param ruleCheck present to check whether the team's rules page before this page
 */
public record Questions(
    boolean chartsReplay,
    Optional<Shift> shift,
    List<String> items,
    boolean savesCheck,
    boolean suggestsItems,
    Optional<PageReference> ruleCheck) {

  public static final Questions NONE =
      new Questions(false, Optional.empty(), List.of(), false, false, Optional.empty());
  public static final Questions REPLAY =
      new Questions(true, Optional.empty(), List.of(), false, false, Optional.empty());
  public static final Questions SUGGESTIONS =
      new Questions(false, Optional.empty(), List.of(), false, true, Optional.empty());

  public Questions {
    if (!items.isEmpty()) {
      ActionItems.validate(items);
    }
    if (shift.isPresent() && !items.isEmpty()) {
      throw new BadInputException("give either a shift of the response or action items");
    }
    items = List.copyOf(items);
  }

  public static Questions of(Shift shift) {
    return new Questions(false, Optional.of(shift), List.of(), false, false, Optional.empty());
  }

  /** Takes at least one item. */
  public static Questions ofItems(List<String> items) {
    ActionItems.validate(items);
    return new Questions(false, Optional.empty(), items, false, false, Optional.empty());
  }

  public static Questions ofRules(PageReference reference) {
    return new Questions(false, Optional.empty(), List.of(), false, false, Optional.of(reference));
  }

  public boolean isEmpty() {
    return equals(NONE);
  }

  public boolean testsItems() {
    return savesCheck || !items.isEmpty();
  }

  /** Whether an answer depends on the team's rules and routing. */
  public boolean usesMonitoring() {
    return testsItems() || ruleCheck.isPresent();
  }

  /** Whether an answer is a verdict on the real incident, and so rests on its recorded facts. */
  public boolean needsFacts() {
    return chartsReplay || shift.isPresent() || ruleCheck.isPresent();
  }

  /** The most simulations that the answers take. */
  public int runs() {
    return (chartsReplay ? 1 : 0)
        + (shift.isPresent() ? WhatIf.RUNS : 0)
        + ItemTrials.runs(items, savesCheck)
        + (ruleCheck.isPresent() ? RuleCheck.RUNS : 0);
  }
}
