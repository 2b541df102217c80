package dev.skew.rehearse.drill;

import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What somebody on call says is wrong.
 *
 * @param who said it
 * @param atNanos the virtual instant at which it was said
 * @param what is wrong, or null for "nothing is wrong"
 * @param nodes names of nodes or services; none where it has no place
 */
public record Claim(String who, long atNanos, @Nullable FaultClass what, List<String> nodes) {

  public Claim {
    nodes = List.copyOf(nodes);
  }

  /** As it can be typed. */
  public String line() {
    String said = what == null ? "nothing" : what.label();
    return "claim " + said + (nodes.isEmpty() ? "" : " " + String.join(",", nodes));
  }
}
