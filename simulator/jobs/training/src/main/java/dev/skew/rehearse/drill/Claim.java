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
 * @param named the components as the responder named them, such as a service for all its nodes
 */
public record Claim(
    String who,
    long atNanos,
    @Nullable FaultClass faultClass,
    List<String> nodes,
    List<String> named) {

  public Claim {
    nodes = List.copyOf(nodes);
    named = List.copyOf(named);
  }

  public Claim(String who, long atNanos, @Nullable FaultClass faultClass, List<String> nodes) {
    this(who, atNanos, faultClass, nodes, nodes);
  }

  /** The claim as a shell command. */
  public String line() {
    return "claim " + words();
  }

  /** The arguments of that command, from which {@link ClaimReader} reads the same claim. */
  public String words() {
    String label = faultClass == null ? "nothing" : faultClass.label();
    return label + (named.isEmpty() ? "" : " " + String.join(",", named));
  }
}
