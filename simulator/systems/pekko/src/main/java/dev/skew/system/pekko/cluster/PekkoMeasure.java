package dev.skew.system.pekko.cluster;

import dev.skew.rehearse.scenario.Labelled;
import dev.skew.rehearse.scenario.Measure.Unit;
import dev.skew.rehearse.scenario.MeasureType;

/** The measures of a Pekko cluster. A paused node counts as one that does not run. */
public enum PekkoMeasure implements MeasureType, Labelled.ByName {
  SINGLETON_OVERLAP_TIME(
      Unit.DURATION, "time during which a singleton ran on several nodes (Pekko)"),
  LONGEST_SINGLETON_GAP(
      Unit.DURATION, "longest time for which a singleton that had started ran nowhere (Pekko)"),
  PEKKO_CLUSTERS(Unit.COUNT, "separate clusters that the running nodes form (Pekko)"),
  PEKKO_MEMBERS_UP(Unit.COUNT, "running nodes that see themselves as up (Pekko)");

  private final Unit unit;
  private final String meaning;

  PekkoMeasure(Unit unit, String meaning) {
    this.unit = unit;
    this.meaning = meaning;
  }

  @Override
  public Unit unit() {
    return unit;
  }

  @Override
  public String meaning() {
    return meaning;
  }

  @Override
  public boolean isBetterIfHigh() {
    return this == PEKKO_MEMBERS_UP;
  }
}
