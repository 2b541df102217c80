package dev.skew.testkit;

/** Lets a test choose its size by the Maven profile. */
public final class Soak {

  /** True under {@code mvn verify -Psoak}. */
  public static final boolean ENABLED = Boolean.getBoolean("skew.soak");

  /**
   * The tag of real labs and of long simulations without deadlines. The soak profile runs them
   * together, after the other tests.
   */
  public static final String LONG = "long";

  /** The lock of real labs: those that start would cause latency alerts in those that run. */
  public static final String LABS = "labs";

  private Soak() {}
}
