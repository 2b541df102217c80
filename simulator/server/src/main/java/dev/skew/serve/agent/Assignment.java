package dev.skew.serve.agent;

import dev.skew.training.course.CourseDrill;
import java.util.Optional;

/** A drill with the seed that selects its incident. */
public record Assignment(CourseDrill drill, long seed) {
  Optional<String> cause() {
    return drill.scenario().cause(seed);
  }
}
