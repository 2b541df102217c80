package dev.skew.training.course;

import dev.skew.world.fault.nemesis.PlannedEntry;
import java.util.List;

/**
 * Something that a person can show by passing a drill.
 *
 * @param description may be empty
 * @param variants the incidents that can show it, in the order of the course
 * @param needsStatusUpdate whether users must also get a complete status update
 */
public record Skill(
    String name, String description, List<Variant> variants, boolean needsStatusUpdate) {

  /**
   * A drill with one of its causes.
   *
   * @param cause empty if the drill has only one
   */
  public record Variant(String drill, String cause) {

    static List<Variant> of(CourseDrill drill) {
      List<String> causes = PlannedEntry.causes(drill.scenario().timeline());
      return (causes.isEmpty() ? List.of("") : causes)
          .stream().map(cause -> new Variant(drill.name(), cause)).toList();
    }
  }

  public Skill {
    variants = List.copyOf(variants);
  }

  /** Stands in for the skills of a course that names none. */
  public static Skill of(CourseDrill drill) {
    return new Skill(drill.name(), drill.title(), Variant.of(drill), false);
  }

  /** The names of its drills. Unlike the causes, they may be shown to trainees. */
  public List<String> drills() {
    return variants.stream().map(Variant::drill).distinct().toList();
  }
}
