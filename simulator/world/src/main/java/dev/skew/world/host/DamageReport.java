package dev.skew.world.host;

import dev.skew.world.fault.Fault;

/**
 * The command by which a tool records that an operator has done damage, or has tried to.
 *
 * <p>It changes nothing in the cluster. It implements {@link Fault}, the type of every command of a
 * run, because a replay repeats only those commands and must score the damage too.
 */
public record DamageReport(DamageEvent damage) implements Fault {
  private static final int MAX_FIELD_LENGTH = 400;
  private static final String ELLIPSIS = "...";

  /**
   * Returns true, which in the released API marks any response of an operator, helpful or not.
   * Otherwise the report would count as an injected fault, which a drill asks on-call to diagnose.
   */
  @Override
  public boolean isRemedy() {
    return true;
  }

  /** Fits a text into a field of the command, by joining its lines and shortening it. */
  public static String oneLine(String text) {
    String line = text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    return line.length() > MAX_FIELD_LENGTH
        ? line.substring(0, MAX_FIELD_LENGTH - ELLIPSIS.length()) + ELLIPSIS
        : line;
  }
}
