package dev.skew.world.fault;

/**
 * One thing that goes wrong, without saying where and for how long: that is the {@link
 * FaultCommand}'s part.
 */
public interface Fault {

  /** Visits a built-in fault. Other faults go to {@link Handler#onOther}. */
  default <R> R accept(Handler<R> handler) {
    return handler.onOther(this);
  }

  /** Whether it is done against a fault, and is none itself. */
  default boolean isRemedy() {
    return false;
  }

  /** Whether operators do it with their tools, whatever comes of it; else it befalls them. */
  default boolean isOperatorAct() {
    return isRemedy();
  }

  /**
   * Whether it is only the trace that a tool leaves in the metrics, and so no action in a drill.
   * Only a trainer may type it.
   */
  default boolean isTelemetryOnly() {
    return false;
  }

  /** Whether the server's process stays down while it is active. */
  default boolean holdsDown() {
    return false;
  }

  /** Its equivalent on hosts that do not distinguish the causes of faults. */
  default Fault withoutCause() {
    return this;
  }

  /** What to do with each kind of fault. */
  interface Handler<R> {
    R onNetwork(NetworkFault fault);

    R onNode(NodeFault fault);

    R onTime(TimeFault fault);

    R onReplication(ReplicationFault fault);

    R onService(ServiceFault fault);

    R onRaft(RaftAct act);

    R onRunbook(RunbookAct act);

    R onDeploy(DeployFault fault);

    R onMitigation(Mitigation act);

    R onQuarantine(QuarantineAct act);

    R onWorkload(Workload fault);

    R onClear(Clear fault);

    default R onOther(Fault fault) {
      throw new IllegalArgumentException("no handler method for " + fault);
    }
  }

  /**
   * Clients ask more or less often.
   *
   * @param name which workload; empty for all
   * @param factor of the rate that the scenario gives, 0 for silence
   */
  record Workload(String name, double factor) implements Fault {

    public Workload {
      if (!(factor >= 0 && factor <= 1000)) {
        throw new IllegalArgumentException("factor must be in [0, 1000], got " + factor);
      }
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.onWorkload(this);
    }
  }

  /** Ends every fault that is in force: nodes start and resume, links mend, clocks lose drift. */
  record Clear() implements Fault {

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.onClear(this);
    }
  }
}
