package dev.skew.world.quorum;

import java.util.ArrayList;
import java.util.List;

/**
 * The set of quarantined nodes, as decided by the members.
 *
 * @param epoch the number of decisions so far
 * @param quarantined their ring positions, in ascending order
 */
record QuarantineDecision(long epoch, List<Integer> quarantined) {

  static final QuarantineDecision NONE = new QuarantineDecision(0, List.of());

  QuarantineDecision {
    quarantined = List.copyOf(quarantined);
  }

  boolean isQuarantined(int place) {
    return !quarantined.isEmpty() && quarantined.contains(place);
  }

  QuarantineDecision with(int place) {
    List<Integer> more = new ArrayList<>(quarantined);
    more.add(place);
    more.sort(null);
    return new QuarantineDecision(epoch + 1, more);
  }

  QuarantineDecision without(int place) {
    return new QuarantineDecision(
        epoch + 1, quarantined.stream().filter(one -> one != place).toList());
  }
}
