package dev.skew.serve.sandbox;

import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.AttemptRequest;
import java.util.List;
import java.util.Objects;

/**
 * The settings of an attempt at a drill, by one trainee or by a team.
 *
 * @param drill its name in the course; empty for any other scenario
 * @param trainee whose progress it counts toward; empty for practice, and if it is hosted
 * @param isSurprise whether the drill's name and briefing are hidden until the end
 * @param stepNanos the virtual time that a command costs; 0 for a drill in real time
 * @param course the name of a team's course; empty for the built-in one
 * @param responder the reference responder of a team's drill; may be empty
 * @param isHosted whether a trainer controls the clock, and it counts for everyone who joins.
 *     Otherwise, the on-call role may skip ahead.
 */
public record AttemptSettings(
    String drill,
    String trainee,
    boolean isSurprise,
    long stepNanos,
    String course,
    String responder,
    boolean isHosted) {

  /** A hosted drill of a scenario outside the course. */
  public static final AttemptSettings HOSTED = new AttemptSettings("", "", false, 0, "", "", true);

  /** The second release stored no course or responder. */
  public AttemptSettings {
    course = Objects.requireNonNullElse(course, "");
    responder = Objects.requireNonNullElse(responder, "");
  }

  /** The settings for a scenario outside a course. */
  public static AttemptSettings unrecorded(long stepNanos) {
    return new AttemptSettings("", "", false, stepNanos, "", "", false);
  }

  /** A drill of a course that one trainee plays. */
  public static AttemptSettings solo(
      Course course, CourseDrill drill, AttemptRequest request, long stepNanos) {
    return new AttemptSettings(
        drill.name(),
        request.countsTowardProgress() ? request.trainee() : "",
        request.isSurprise(),
        stepNanos,
        course.name(),
        responderOf(course, drill),
        false);
  }

  /** A drill of a course that a trainer hosts. */
  public static AttemptSettings hosted(Course course, CourseDrill drill, boolean isSurprise) {
    return new AttemptSettings(
        drill.name(), "", isSurprise, 0, course.name(), responderOf(course, drill), true);
  }

  /** Hosts a scenario, which is a drill of the course if it has the text of one. */
  public static AttemptSettings hosted(Course course, String scenarioText) {
    return course.drills().stream()
        .filter(drill -> drill.text().equals(scenarioText))
        .findFirst()
        .map(drill -> hosted(course, drill, /* isSurprise= */ false))
        .orElseGet(() -> new AttemptSettings("", "", false, 0, course.name(), "", true));
  }

  private static String responderOf(Course course, CourseDrill drill) {
    return course.name().isEmpty() ? "" : drill.responder();
  }

  /** What a result adds to the progress of trainees. */
  public List<Attempt> credit(Attempt result, List<String> participants) {
    if (!isHosted) {
      return trainee.isEmpty() ? List.of() : List.of(result);
    }
    // Another scenario must not pass for the course's drill of the same name.
    String listedAs = drill.isEmpty() ? "game-day/" + result.drill() : drill;
    return participants.stream().map(name -> result.forParticipant(name, listedAs)).toList();
  }

  /** Whether time passes only with the responder's commands. */
  public boolean isStepped() {
    return stepNanos > 0;
  }

  public Pace initialPace() {
    return isStepped() || isHosted ? Pace.running(1).paused() : Pace.running(1);
  }
}
