package dev.skew.rehearse.drill;

import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.List;

/**
 * The damage caused by the responders.
 *
 * @param mark its value is the number of harmful actions
 * @param failedRequests failures after their actions, in excess of the earlier rate
 * @param lostWrites the acknowledged writes that their actions lost
 * @param restarts the healthy servers that they stopped or restarted, one entry per occurrence
 * @param wrongEscalations the escalations that were rejected
 * @param unneededChanges their changes to components that no fault affected
 * @param damage their destructive commands, each with what followed or would have followed
 */
public record Harm(
    Grade mark,
    long failedRequests,
    long lostWrites,
    List<String> restarts,
    List<String> wrongEscalations,
    List<String> unneededChanges,
    List<String> damage) {

  public Harm {
    damage = List.copyOf(damage);
    restarts = List.copyOf(restarts);
    wrongEscalations = List.copyOf(wrongEscalations);
    unneededChanges = List.copyOf(unneededChanges);
  }

  /** What has cost the gold medal for harm, such as "2 needless restarts"; empty if nothing has. */
  public List<String> charges() {
    if (mark.medal() == Medal.GOLD) {
      return List.of();
    }
    List<String> charges = new ArrayList<>();
    addCharge(damage.size(), "destructive command", charges);
    addCharge(unneededChanges.size(), "needless change", charges);
    addCharge(restarts.size(), "needless restart", charges);
    addCharge(wrongEscalations.size(), "wrong escalation", charges);
    if (lostWrites > 0) {
      charges.add("lost writes");
    }
    return charges.isEmpty() ? List.of("an outage that followed an action") : charges;
  }

  private static void addCharge(int count, String noun, List<String> charges) {
    if (count > 0) {
      charges.add(Sentences.count(count, noun));
    }
  }

  Harm atBest(Medal limit) {
    Grade limited = new Grade(mark.medal().worseOf(limit), mark.value(), mark.evidence());
    return new Harm(
        limited, failedRequests, lostWrites, restarts, wrongEscalations, unneededChanges, damage);
  }
}
