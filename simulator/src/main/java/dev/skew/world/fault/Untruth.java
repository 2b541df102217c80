package dev.skew.world.fault;

/** What a Byzantine node tells its peers instead of the truth. */
public enum Untruth {
  /** Another value for a version that it holds. */
  VALUE("value"),
  /** The value of an older version, signed with the newest one's timestamp. */
  STALE("stale"),
  /** Another hash of rows than they have, when replicas compare their hash trees. */
  DIGEST("digest"),
  /** That it votes for a candidate, when it has voted for another one in that term. */
  VOTE("vote");

  private final String label;

  Untruth(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }
}
