package dev.skew.testkit;

/** Lets a test choose its size by the Maven profile. */
public final class Soak {

  /** True under {@code mvn verify -Psoak}. */
  public static final boolean ENABLED = Boolean.getBoolean("skew.soak");

  private Soak() {}
}
