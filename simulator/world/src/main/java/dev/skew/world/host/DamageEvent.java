package dev.skew.world.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;

/**
 * An operator has destroyed something that the system needs, or has tried to.
 *
 * @param node the node or the object, such as {@code mysql-1} or {@code namespace/shop}
 * @param action what the operator did, as in "deleted /var/lib/mysql/ibdata1"
 * @param consequence what follows on a real system, as a sentence without its period
 * @param isSimulated false if Skew refused the command and changed nothing
 * @param isSerious false for a needless loss that leaves the service intact, such as deleted logs
 */
public record DamageEvent(
    String node, String action, String consequence, boolean isSimulated, boolean isSerious)
    implements TraceEvent {

  /** The event as a line of a debrief, without a final period. */
  public String summary() {
    return "%s on %s%s: %s"
        .formatted(action, node, isSimulated ? "" : " (not simulated)", consequence);
  }

  @Override
  public String kind() {
    return "damage-done";
  }

  @Override
  public void describe(TraceFields fields) {
    fields
        .put("target", node)
        .put("action", action)
        .put("consequence", consequence)
        .put("simulated", isSimulated)
        .put("serious", isSerious);
  }
}
