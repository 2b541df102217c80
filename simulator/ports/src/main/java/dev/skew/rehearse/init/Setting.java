package dev.skew.rehearse.init;

import java.util.Optional;

/**
 * A text in the configuration of a component, which may contain addresses.
 *
 * @param key the name of the variable, or a description of the place
 * @param bundle the set of variables from which it was imported as a whole; otherwise empty
 * @param source where the inputs state the value
 * @param path where the container has the file; empty if it is not a file
 */
public record Setting(
    String key,
    String value,
    Origin origin,
    String bundle,
    Optional<SourceLine> source,
    String path) {

  /** Where the value comes from. */
  public enum Origin {
    VARIABLE,
    ARGUMENTS,
    /** A configuration file, whose links and examples are not dependencies. */
    FILE,
    /** No part of the value may be copied. */
    SECRET,
    /** The inputs lack the value. In its place is the name of the object that has it, if any. */
    MISSING,
    /** An address to which a proxy's configuration passes some of the requests. */
    UPSTREAM
  }

  public Setting(String key, String value, Origin origin, String bundle) {
    this(key, value, origin, bundle, Optional.empty(), "");
  }

  public Setting(String key, String value, Origin origin) {
    this(key, value, origin, "");
  }

  public Setting statedAt(SourceLine line) {
    return new Setting(key, value, origin, bundle, Optional.of(line), path);
  }

  public Setting placedAt(String pathInContainer) {
    return new Setting(key, value, origin, bundle, source, pathInContainer);
  }

  @Override
  public String toString() {
    return key;
  }
}
