package dev.skew.world.fault;

/**
 * The operator action that quarantines an untrusted store node, subject to a vote of the members.
 *
 * @param isLift whether it ends a quarantine
 * @param isForced whether it may leave keys without a quorum of replicas
 */
public record QuarantineAct(boolean isLift, boolean isForced) implements Fault {

  public QuarantineAct {
    if (isLift && isForced) {
      throw new IllegalArgumentException("force cannot be combined with --lift");
    }
  }

  @Override
  public <R> R accept(Handler<R> handler) {
    return handler.onQuarantine(this);
  }

  @Override
  public boolean isRemedy() {
    return true;
  }
}
