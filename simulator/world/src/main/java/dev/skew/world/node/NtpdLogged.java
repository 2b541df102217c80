package dev.skew.world.node;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/**
 * ntpd logs a large clock offset.
 *
 * @param offsetNanos positive if the clock is behind
 */
public record NtpdLogged(NodeId node, Finding finding, long offsetNanos) implements TraceEvent {

  /** ntpd's message (ntp_loopfilter.c of 4.2.8). */
  public enum Finding {
    /** Above the step threshold: it waits to see whether the offset persists. */
    SPIKE("spike_detect"),
    /** Above the panic threshold: it exits. */
    PANIC("panic_stop");

    private final String label;

    Finding(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  @Override
  public String kind() {
    return "ntpd-logged";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("node", node.name()).put("finding", finding.label());
    fields.put("offset-nanos", offsetNanos);
  }
}
