package dev.skew.observe.promql;

/** The type of a PromQL expression. */
public enum ValueType {
  SCALAR("scalar", "scalar"),
  VECTOR("vector", "instant vector"),
  MATRIX("matrix", "range vector"),
  STRING("string", "string");

  private final String wireName;
  private final String words;

  ValueType(String wireName, String words) {
    this.wireName = wireName;
    this.words = words;
  }

  /** Returns the name used in the HTTP API. */
  public String wireName() {
    return wireName;
  }

  /** Returns the name used in Prometheus's error messages. */
  public String words() {
    return words;
  }
}
