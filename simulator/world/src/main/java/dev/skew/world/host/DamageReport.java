package dev.skew.world.host;

import dev.skew.world.fault.Fault;

/**
 * The command by which a tool records that an operator has done damage, or has tried to.
 *
 * <p>It changes nothing in the cluster. It is a {@link Fault} because a replay repeats only the
 * commands of a run, and must score the damage too.
 */
public record DamageReport(DamageEvent damage) implements Fault {
  /** The longest text of a field. */
  private static final int MAX_TEXT = 400;

  /**
   * Classifies the report as an operator's action, although it repairs nothing. Otherwise it would
   * count as an injected fault, which a drill asks the operator to diagnose.
   */
  @Override
  public boolean isRemedy() {
    return true;
  }

  /** A text as a field holds it: on one line, and shortened if necessary. */
  public static String oneLine(String text) {
    String line = text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    return line.length() > MAX_TEXT ? line.substring(0, MAX_TEXT - 3) + "..." : line;
  }
}
