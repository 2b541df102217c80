package dev.skew.rehearse.runbook;

import java.util.List;
import java.util.OptionalLong;

/**
 * The responders' progress through a runbook.
 *
 * @param isTriggered whether one of its alerts is firing
 * @param items one per step, in order
 */
public record Checklist(Runbook runbook, boolean isTriggered, List<Item> items) {

  public Checklist {
    items = List.copyOf(items);
  }

  boolean isComplete() {
    return items.stream()
        .noneMatch(each -> each.state() == State.NEXT || each.state() == State.BEGUN);
  }

  /** The state of a step. */
  public enum State {
    DONE,
    /**
     * The action was taken, but its effect is not yet visible or the runbook that it opened is
     * unfinished.
     */
    BEGUN,
    /** The step to do now. */
    NEXT,
    OPEN,
    /** Another branch was chosen. */
    NOT_NEEDED
  }

  /**
   * A step and its state.
   *
   * @param sinceNanos the virtual time at which it was completed or started
   * @param problem why its state cannot be determined; otherwise empty
   * @param isSkipped whether it is an inspection that counts as done only because of a later action
   */
  public record Item(
      Step step, State state, OptionalLong sinceNanos, String problem, boolean isSkipped) {

    public Item(Step step, State state, OptionalLong sinceNanos, String problem) {
      this(step, state, sinceNanos, problem, /* isSkipped= */ false);
    }

    Item withState(State other) {
      return new Item(step, other, sinceNanos, problem, isSkipped);
    }
  }
}
