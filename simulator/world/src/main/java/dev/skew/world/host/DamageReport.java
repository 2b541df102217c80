package dev.skew.world.host;

import dev.skew.world.fault.Fault;

/** The operator action by which a tool records damage, so that a replay scores it too. */
public record DamageReport(DamageEvent damage) implements Fault {
  /** The longest text of a field. */
  public static final int MAX_TEXT = 400;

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
