package dev.skew.world.replica;

import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code SHOW REPLICA STATUS} (manual 13.7.7.35), which is the server's own view.
 *
 * @param source null for a server without a source
 * @param ioRunning {@code Replica_IO_Running}
 * @param secondsBehindSource null for NULL
 * @param retrieved {@code Retrieved_Gtid_Set} and the transactions executed before it
 */
public record ReplicaStatus(
    @Nullable NodeId source,
    IoState ioRunning,
    boolean sqlRunning,
    @Nullable Long secondsBehindSource,
    GtidSet retrieved,
    GtidSet executed,
    SqlError lastIoError,
    SqlError lastSqlError) {

  /** {@code Replica_IO_Running}. */
  public enum IoState {
    NO("No"),
    CONNECTING("Connecting"),
    YES("Yes");

    private final String label;

    IoState(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }
}
