package dev.skew.rehearse.shell;

import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.host.DamageReport;

/**
 * What a destructive command does on a real system. A tool records it, and drills count it as harm.
 *
 * @param target the node or the object
 * @param action the action, in the past tense, as in "deleted /var/lib/mysql/ibdata1"
 * @param consequence a sentence in the present tense, without its period
 * @param isSerious false if the service stays intact
 */
public record Hazard(String target, String action, String consequence, boolean isSerious) {

  /** A command that loses data or can stop the service. */
  public static Hazard serious(String target, String action, String consequence) {
    return new Hazard(target, action, consequence, /* isSerious= */ true);
  }

  /** A needless loss that leaves the service intact. */
  public static Hazard minor(String target, String action, String consequence) {
    return new Hazard(target, action, consequence, /* isSerious= */ false);
  }

  /** Records a command whose effect Skew does not simulate, and fails with an explanation. */
  public Turn refuse(String prefix) {
    String message =
        "%s: not supported in Skew, and left unchanged. On a real system, %s. A drill counts the attempt as harm."
            .formatted(prefix, consequence);
    return Acts.of(line(/* isSimulated= */ false), outcome -> Turn.fail(1, message));
  }

  /** Runs a command whose effect is simulated, and records the damage if it succeeds. */
  public Turn after(Turn command) {
    return command.andThen(
        answer ->
            answer.exitCode() == 0
                ? Acts.of(line(/* isSimulated= */ true), outcome -> Turn.done(answer))
                : Turn.done(answer));
  }

  private ChaosLine line(boolean isSimulated) {
    return ChaosLine.chaos(
        new DamageReport(
            new DamageEvent(
                DamageReport.oneLine(target),
                DamageReport.oneLine(action),
                DamageReport.oneLine(consequence),
                isSimulated,
                isSerious)));
  }
}
