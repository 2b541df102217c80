package dev.skew.world.service;

import org.jspecify.annotations.Nullable;

/** An action that an instance has scheduled, which is lost if its process dies. */
public final class ServiceTimer {

  private @Nullable Runnable action;

  ServiceTimer(Runnable action) {
    this.action = action;
  }

  /** The timer still expires, but then does nothing. */
  void cancel() {
    action = null;
  }

  void fire() {
    Runnable due = action;
    if (due != null) {
      action = null;
      due.run();
    }
  }
}
