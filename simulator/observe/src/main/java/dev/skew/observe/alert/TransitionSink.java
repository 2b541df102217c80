package dev.skew.observe.alert;

/** Receives alert transitions with their rules. */
@FunctionalInterface
public interface TransitionSink {

  void accept(Rule.Alerting rule, AlertTransition transition);

  /** Called for an evaluation that ended in an error. */
  default void failed(Rule rule, long atMillis, String error) {}
}
