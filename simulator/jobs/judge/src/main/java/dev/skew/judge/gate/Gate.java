package dev.skew.judge.gate;

import java.util.List;

/**
 * The requirements on a set of rules, and the terms on which they are checked.
 *
 * @param isRouted whether the user gave a routing configuration, which can drop alerts
 * @param allowsUntested accept untested rules, provided that some rule was tested
 * @param allowsUndelivered accept alerts that the routing drops; they still detect nothing
 * @param allowsAssumed count the rules whose bindings are assumed; otherwise they are untested
 */
public record Gate(
    List<Requirement> requirements,
    boolean isRouted,
    boolean allowsUntested,
    boolean allowsUndelivered,
    boolean allowsAssumed) {

  public static final String ALL_TESTED = "rule coverage";
  public static final String ALL_CONFIRMED = "assumed bindings";
  public static final String ALL_WIRED = "assumed delivery";
  public static final String ALL_DELIVERED = "alert delivery";
  public static final String NONE_CONSTANT = "constant alerts";

  public Gate {
    requirements = List.copyOf(requirements);
  }
}
