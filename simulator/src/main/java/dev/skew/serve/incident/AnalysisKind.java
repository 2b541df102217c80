package dev.skew.serve.incident;

/** A kind of incident analysis. The latest result of each kind is stored. */
public enum AnalysisKind {
  REPLAY("replay"),
  WHAT_IF("what-if"),
  RULES("rules"),
  FIT("fit");

  private final String key;

  AnalysisKind(String key) {
    this.key = key;
  }

  /** Its name in paths and in the database. */
  public String key() {
    return key;
  }
}
