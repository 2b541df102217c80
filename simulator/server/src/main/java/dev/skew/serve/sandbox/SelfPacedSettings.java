package dev.skew.serve.sandbox;

import java.util.Objects;

/**
 * The settings of a self-paced drill, which has no trainer: the on-call role may skip ahead.
 *
 * @param drill its name in the course; empty for any other scenario
 * @param trainee whose progress it counts toward; empty if the result is not recorded
 * @param isSurprise whether the drill's name and briefing are hidden until the end
 * @param stepNanos the virtual time that a command costs; 0 for a drill in real time
 * @param course the name of a team's course; empty for the built-in one
 * @param responder the reference responder of a team's drill; may be empty
 */
public record SelfPacedSettings(
    String drill,
    String trainee,
    boolean isSurprise,
    long stepNanos,
    String course,
    String responder) {

  /** The second release stored no course or responder. */
  public SelfPacedSettings {
    course = Objects.requireNonNullElse(course, "");
    responder = Objects.requireNonNullElse(responder, "");
  }

  /** The settings for a scenario outside a course. */
  public static SelfPacedSettings unrecorded(long stepNanos) {
    return new SelfPacedSettings("", "", false, stepNanos, "", "");
  }

  /** Whether time passes only with the responder's commands. */
  public boolean isStepped() {
    return stepNanos > 0;
  }

  public Pace initialPace() {
    return isStepped() ? Pace.running(1).paused() : Pace.running(1);
  }
}
