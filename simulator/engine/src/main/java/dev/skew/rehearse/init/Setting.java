package dev.skew.rehearse.init;

/**
 * A text in the configuration of a component, which may contain addresses.
 *
 * @param key the name of the variable, or a description of the place
 * @param bundle the set of variables from which it was imported as a whole; otherwise empty
 */
public record Setting(String key, String value, Origin origin, String bundle) {

  /** Where the value comes from. */
  public enum Origin {
    VARIABLE,
    ARGUMENTS,
    /** A configuration file, whose links and examples are not dependencies. */
    FILE,
    /** No part of the value may be copied. */
    SECRET,
    /** The inputs lack the value. In its place is the name of the object that has it, if any. */
    MISSING
  }

  public Setting(String key, String value, Origin origin) {
    this(key, value, origin, "");
  }

  @Override
  public String toString() {
    return key;
  }
}
