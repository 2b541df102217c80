package dev.skew.world.host;

import java.time.Duration;
import java.util.List;

/**
 * How other teams respond to tickets.
 *
 * @param reply the time that a team needs to investigate one ticket
 * @param repair the time from its reply to the fix
 * @param beyondRepair the defects that are confirmed but never fixed
 */
public record EscalationPolicy(Duration reply, Duration repair, List<Defect> beyondRepair) {

  public static final EscalationPolicy DEFAULT =
      new EscalationPolicy(Duration.ofMinutes(1), Duration.ofMinutes(2), List.of());

  public EscalationPolicy {
    beyondRepair = List.copyOf(beyondRepair);
  }
}
