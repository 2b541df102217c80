package dev.skew.serve.sandbox;

/**
 * The settings of a self-paced drill, which has no trainer: the on-call role may skip ahead.
 *
 * @param drill its name in the course; empty for any other scenario
 * @param trainee whose progress it counts toward; empty if the result is not recorded
 * @param isSurprise whether the drill's name and briefing are hidden until the end
 * @param stepNanos the virtual time that a command costs; 0 for a drill in real time
 */
public record SelfPacedSettings(String drill, String trainee, boolean isSurprise, long stepNanos) {

  /** Whether time passes only with the responder's commands. */
  public boolean isStepped() {
    return stepNanos > 0;
  }

  public Pace initialPace() {
    return isStepped() ? Pace.running(1).paused() : Pace.running(1);
  }
}
