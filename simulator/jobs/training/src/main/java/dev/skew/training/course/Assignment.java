package dev.skew.training.course;

import java.util.Optional;

/** A drill with the seed that selects its incident. */
public record Assignment(CourseDrill drill, long seed) {
  public Optional<String> cause() {
    return drill.scenario().cause(seed);
  }
}
