package dev.skew.alerts.change;

import dev.skew.kernel.text.Listing;
import java.util.List;
import java.util.Optional;

/**
 * A new setting for a value of a Helm chart.
 *
 * @param name the name, such as {@code alerts.lagSeconds}
 * @param file the values of the chart
 * @param line empty if the file lacks the value, and the template gives a default
 * @param sharedWith the other places that use it, as {@code file:line}
 */
public record ValueChange(
    String name,
    String file,
    Optional<Integer> line,
    String before,
    String after,
    List<String> sharedWith) {

  public String place() {
    return file + line.map(number -> ":" + number).orElse("");
  }

  /** Why it must be set by hand; empty if it can be written. */
  Optional<String> obstacle() {
    if (!sharedWith.isEmpty()) {
      return Optional.of(
          "%s is also used at %s; give this rule its own value"
              .formatted(name, Listing.of(sharedWith, 3)));
    }
    return line.isPresent()
        ? Optional.empty()
        : Optional.of("%s is not in %s; add it there".formatted(name, file));
  }
}
