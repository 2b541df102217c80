package dev.skew.observe.alert;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Replays rules without alternatives. */
public final class Replays {

  private Replays() {}

  /**
   * Returns all transitions in an inclusive time range, ordered by time, group, rule and labels.
   *
   * @param setup its source must hold all series of the run and those written to its sink
   */
  public static List<AlertTransition> run(
      List<RuleGroup> groups, RuleSetup setup, long startMillis, long endMillis) {
    List<AlertTransition> transitions = new ArrayList<>();
    RuleReplay.run(
        groups,
        rule -> List.of(),
        setup,
        startMillis,
        endMillis,
        (rule, transition) -> transitions.add(transition));
    transitions.sort(Comparator.comparingLong(AlertTransition::atMillis));
    return transitions;
  }
}
