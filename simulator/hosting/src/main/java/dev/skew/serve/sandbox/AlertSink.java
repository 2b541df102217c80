package dev.skew.serve.sandbox;

import java.util.List;

/** Receives the alerts of the sandboxes on this server. Its methods must not block. */
@FunctionalInterface
public interface AlertSink {

  /**
   * Called about once a second while a sandbox advances. The alerts are valid until the next call.
   */
  void accept(FiringAlerts firing);

  /** The run has ended or failed, or the sandbox has moved to another server. */
  default void onReleased(String sandbox) {}

  /** The sandbox was deleted. One more call of {@link #accept} may follow. */
  default void onDeleted(String sandbox) {}

  /** A message for each alert of the sandbox that the recipient has refused. */
  default List<String> rejections(String sandbox) {
    return List.of();
  }
}
