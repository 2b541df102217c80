package dev.skew.world.check;

/** Receives each violation when it becomes certain; it may stop the run but must not change it. */
@FunctionalInterface
public interface ViolationListener {

  void onViolation(Violation violation);
}
