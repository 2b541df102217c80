package dev.skew.rehearse.drill;

import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A responder's diagnosis.
 *
 * @param who the responder's name
 * @param atNanos the virtual time of submission
 * @param faultClass the fault class, or null for "nothing is wrong"
 * @param nodes node or service names; empty if the fault has no location
 */
public record Claim(String who, long atNanos, @Nullable FaultClass faultClass, List<String> nodes) {

  public Claim {
    nodes = List.copyOf(nodes);
  }

  /** The claim as a shell command. */
  public String line() {
    String label = faultClass == null ? "nothing" : faultClass.label();
    return "claim " + label + (nodes.isEmpty() ? "" : " " + String.join(",", nodes));
  }
}
