package dev.skew.rehearse.incident.impact;

import dev.skew.rehearse.incident.Timeline;

/** Reads the impact of an incident from its rows and its prose. */
public final class ImpactReader {

  private ImpactReader() {}

  public static Impact read(Timeline timeline) {
    return Impact.UNKNOWN;
  }
}
