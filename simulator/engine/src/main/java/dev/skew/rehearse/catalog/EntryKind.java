package dev.skew.rehearse.catalog;

import java.util.Optional;

/** The kinds of file in a catalog, each with its directory and suffix. */
public enum EntryKind {
  SCENARIO("", ".yaml"),
  RULES("rules/", ".yml"),
  RULE_TESTS("rules/", ".yml"),
  PROFILE("profiles/", ".yml"),
  RUNBOOK("runbooks/", ".yml"),
  DECISION("debt/", ".yml"),
  SCRIPT("drills/", ".drill"),
  TIMELINE("incidents/", ".timeline.jsonl"),
  DASHBOARD("dashboards/", ".json"),
  RESPONDER("course/", ".sh");

  private final String directory;
  private final String suffix;

  EntryKind(String directory, String suffix) {
    this.directory = directory;
    this.suffix = suffix;
  }

  /** Relative to the root of a catalog; empty, or with a trailing slash. */
  public String directory() {
    return directory;
  }

  String suffix() {
    return suffix;
  }

  /** The name of the file at this path below the root; empty if it is of another kind. */
  Optional<String> nameOf(String path) {
    boolean isOfKind =
        path.startsWith(directory)
            && path.endsWith(suffix)
            && path.startsWith("rules/tests/") == (this == RULE_TESTS);
    return isOfKind
        ? Optional.of(path.substring(directory.length(), path.length() - suffix.length()))
        : Optional.empty();
  }
}
