package dev.skew.rehearse.tune;

import java.util.List;

/**
 * Decides for which rules a fault runs. A fault without it runs for every rule of its system.
 *
 * @param aims empty if it runs only when it is named
 * @param choice of the families that share this name, only the first one that fits is aimed at a
 *     rule; empty for no such limit
 * @param isAlways whether it runs whenever its plan does, to show a gap
 * @param blindSpotOf it also runs if this fault is aimed at a rule, unless one of its own aims fits
 *     a rule
 * @param buildUpMillis the time that it takes to reach its size
 * @param runtime it is aimed only in a plan whose application has this runtime; empty for any plan
 * @param isSmallest whether it is a real incident at its least, such as one pod, which every rule
 *     that it is aimed at must detect
 * @param exhausts whether no larger fault exists, as with a full disk
 */
public record FaultUse(
    List<Aim> aims,
    String choice,
    boolean isAlways,
    String blindSpotOf,
    long buildUpMillis,
    String runtime,
    boolean isSmallest,
    boolean exhausts) {

  public FaultUse {
    aims = List.copyOf(aims);
  }

  public FaultUse(
      List<Aim> aims, String choice, boolean isAlways, String blindSpotOf, long buildUpMillis) {
    this(aims, choice, isAlways, blindSpotOf, buildUpMillis, "", false, false);
  }
}
