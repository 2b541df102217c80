package dev.skew.world.fault;

/** A fault or operator action; a {@link FaultCommand} adds its targets and duration. */
public interface Fault {

  /** Visits a built-in fault. Other faults go to {@link Handler#onOther}. */
  default <R> R accept(Handler<R> handler) {
    return handler.onOther(this);
  }

  /** Whether it is a remediation or another response of an operator, rather than a fault. */
  default boolean isRemedy() {
    return false;
  }

  /** Whether it is an operator action, helpful or not, rather than a failure. */
  default boolean isOperatorAct() {
    return isRemedy() || isRead();
  }

  /**
   * Whether it only asks the cluster something. Anyone may enter it, and only its answer is traced.
   */
  default boolean isRead() {
    return false;
  }

  /**
   * Whether it only records a tool's effect on metrics, and so does not count as an action in a
   * drill. Only a trainer may enter it, unless it is a read.
   */
  default boolean isTelemetryOnly() {
    return isRead();
  }

  /** Whether it only asks another team to act, and so changes nothing itself. */
  default boolean isRequest() {
    return false;
  }

  /** Whether its amount is the healthy one, such as a factor of 1, so that it harms nothing. */
  default boolean isNeutral() {
    return false;
  }

  /** Whether it deletes all data of the servers that it selects. */
  default boolean erasesData() {
    return false;
  }

  /** What it does, for people, if its command is unfit to be shown; otherwise empty. */
  default String summary() {
    return "";
  }

  /** Whether the server's process stays down while it is active. */
  default boolean holdsDown() {
    return false;
  }

  /** Its equivalent on hosts that do not distinguish the causes of faults. */
  default Fault withoutCause() {
    return this;
  }

  /** A visitor over the kinds of fault. */
  interface Handler<R> {
    R onNetwork(NetworkFault fault);

    R onNode(NodeFault fault);

    R onTime(TimeFault fault);

    R onReplication(ReplicationFault fault);

    R onService(ServiceFault fault);

    R onRaft(RaftAct action);

    R onRunbook(RunbookAct action);

    R onDeploy(DeployFault fault);

    R onMitigation(Mitigation action);

    R onQuarantine(QuarantineAct action);

    R onWorkload(Workload fault);

    R onClear(Clear fault);

    default R onOther(Fault fault) {
      throw new IllegalArgumentException("no handler method for " + fault);
    }
  }

  /**
   * Scales the request rate of clients.
   *
   * @param name the workload; empty for all
   * @param factor the multiplier of the configured rate; 0 stops requests
   */
  record Workload(String name, double factor) implements Fault {

    public Workload {
      Ranges.between("factor", factor, 0, 1000);
    }

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.onWorkload(this);
    }

    @Override
    public boolean isNeutral() {
      return factor == 1;
    }
  }

  /** Ends all active faults: nodes start and resume, links heal and injected drift stops. */
  record Clear() implements Fault {

    @Override
    public <R> R accept(Handler<R> handler) {
      return handler.onClear(this);
    }
  }
}
