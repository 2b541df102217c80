package dev.skew.rehearse.drill;

import dev.skew.rehearse.meter.OngoingLoss;
import dev.skew.world.check.LostWrite;
import java.util.BitSet;

/** The seconds in which a store was losing new writes. */
final class LossPeriods {

  private final OngoingLoss ongoing = new OngoingLoss();
  private final BitSet losing = new BitSet(); // by second

  void onLost(LostWrite loss) {
    ongoing.onLost(loss);
  }

  void onLostAt(long atNanos) {
    ongoing.onLostAt(atNanos);
  }

  /** The end of a loss shows only after a pause, which then turns out to have been healthy. */
  void onSecond(long atNanos) {
    int second = RecoveryTracker.second(atNanos);
    if (ongoing.isLosing(atNanos)) {
      losing.set(second);
    } else if (losing.get(second - 1)) {
      losing.clear(Math.min(second, RecoveryTracker.second(ongoing.lastNanos()) + 1), second);
    }
  }

  boolean includes(int second) {
    return losing.get(second);
  }

  /** The last such second up to the given one; negative if there is none. */
  int lastSecond(int to) {
    return losing.previousSetBit(to);
  }
}
