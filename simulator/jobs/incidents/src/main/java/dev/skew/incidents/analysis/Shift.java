package dev.skew.incidents.analysis;

import dev.skew.runs.input.BadInputException;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Moves the response to an incident.
 *
 * @param sooner the shift, in the incident's own time; negative for later
 * @param changes the IDs of the changes to move; empty for those of the recorded response
 */
public record Shift(Duration sooner, Optional<List<String>> changes) {

  private static final Duration MAX = Duration.ofDays(7);

  public Shift {
    if (sooner.isZero() || sooner.abs().compareTo(MAX) > 0) {
      throw new BadInputException("the shift must be nonzero and at most 7 days, such as 10m");
    }
  }

  /** Reads a duration such as {@code 10m} or {@code -5m}; empty if none is given. */
  public static Optional<Shift> parse(@Nullable String sooner, @Nullable List<String> changes) {
    if (sooner == null) {
      if (changes != null) {
        throw new BadInputException("changes to move require a shift, such as 10m");
      }
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Shift(Quantities.signedDuration(sooner), Optional.ofNullable(changes)));
    } catch (IllegalArgumentException e) {
      throw new BadInputException("shift: " + e.getMessage());
    }
  }
}
