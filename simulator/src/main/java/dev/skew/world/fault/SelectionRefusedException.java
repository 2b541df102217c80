package dev.skew.world.fault;

import dev.skew.kernel.Reason;

/** No nodes are as a command wants them; the message says why and what would be possible. */
public final class SelectionRefusedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient Reason reason;

  public SelectionRefusedException(Reason reason) {
    super(reason.text());
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
