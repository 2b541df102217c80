package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import java.util.List;

/** Tells that the evidence of the server is incomplete. */
record UnansweredQueryCheck(CheckInfo info) implements ServerCheck {
  private static final int MAX_PROBLEMS = 6;

  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    Origin origin = alerts.server().origin();
    List<String> problems = alerts.server().queries().problems();
    if (problems.isEmpty()) {
      return List.of();
    }
    // A limit that ended the queries comes last.
    List<Fact> latest =
        problems.stream()
            .skip(Math.max(0, problems.size() - MAX_PROBLEMS))
            .map(origin::says)
            .toList();
    return List.of(
        info.note(
                origin,
                "some queries have no answer, so some alerts were not checked against the server's series",
                Doubt.UNANSWERED_QUERY.remedy())
            .because(latest));
  }
}
