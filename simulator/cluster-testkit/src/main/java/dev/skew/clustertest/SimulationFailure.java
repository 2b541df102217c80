package dev.skew.clustertest;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A run has failed, is undecided, or could not be simulated. */
public final class SimulationFailure extends AssertionError {

  private static final long serialVersionUID = 1L;

  private final long seed;
  private final transient @Nullable Path recording;

  SimulationFailure(
      String message, long seed, @Nullable Path recording, @Nullable Throwable cause) {
    super(message, cause);
    this.seed = seed;
    this.recording = recording;
  }

  public long seed() {
    return seed;
  }

  /** The saved run; empty if the application did something that cannot be simulated. */
  public Optional<Path> recording() {
    return Optional.ofNullable(recording);
  }
}
