package dev.skew.rehearse.incident.metrics;

import java.util.List;

/**
 * The services of an application, by how likely the incident began in them.
 *
 * @param summary sentences on the likely origin, and on what the data cannot tell
 * @param candidates the services that changed, the most likely origin first
 */
public record Ranking(List<String> summary, List<Candidate> candidates) {
  /** The ranking for metrics without an application. */
  public static final Ranking NONE = new Ranking(List.of(), List.of());

  /**
   * A service whose metrics changed.
   *
   * @param origin whether it has a change that no other explains
   * @param tied whether the data cannot separate it from the first candidate
   * @param evidence a sentence for each change
   */
  public record Candidate(String service, boolean origin, boolean tied, List<String> evidence) {

    public boolean isOrigin() {
      return origin;
    }

    public boolean isTied() {
      return tied;
    }
  }
}
