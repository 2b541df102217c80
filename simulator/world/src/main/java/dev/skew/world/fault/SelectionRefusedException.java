package dev.skew.world.fault;

import dev.skew.kernel.Reason;

/** No nodes satisfy a selector; the message gives the reason and the alternatives. */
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
