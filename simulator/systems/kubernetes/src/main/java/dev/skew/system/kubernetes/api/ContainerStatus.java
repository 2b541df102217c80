package dev.skew.system.kubernetes.api;

import java.util.Optional;

/**
 * The state of a container, as its kubelet last reported it.
 *
 * @param lastTermination its {@code lastState}
 */
public record ContainerStatus(
    String name,
    State state,
    Optional<Terminated> lastTermination,
    int restarts,
    boolean isStarted,
    boolean isReady) {
  /** What it is doing. */
  public sealed interface State {}

  public record Waiting(String reason, String message) implements State {}

  public record Running(long startedNanos) implements State {}

  public record Terminated(String reason, int exitCode, long startedNanos, long finishedNanos)
      implements State {}
}
