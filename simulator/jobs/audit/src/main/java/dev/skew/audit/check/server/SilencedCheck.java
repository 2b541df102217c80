package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.live.ActiveSilence;
import dev.skew.audit.live.LiveServer;
import dev.skew.audit.live.RunningAlertmanager;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.observe.telemetry.LabelMatcher;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports the silences of the running Alertmanager. */
record SilencedCheck(CheckInfo info) implements ServerCheck {
  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    LiveServer server = alerts.server();
    if (server.alertmanager().isPresent()) {
      RunningAlertmanager running = server.alertmanager().get();
      return running.silences().stream()
          .flatMap(
              silence ->
                  alerts.traces().stream()
                      .flatMap(trace -> finding(silence, trace, running.origin()).stream()))
          .toList();
    }
    if (!server.notifications().hasSilences()) {
      return List.of();
    }
    return List.of(
        info.note(
                server.origin(),
                "Alertmanager has an active silence, and its metrics do not tell which alerts it mutes",
                "add --alertmanager URL, or run amtool silence query")
            .because(server.origin().says("alertmanager_silences{state=\"active\"} is above 0")));
  }

  private Optional<AuditFinding> finding(ActiveSilence silence, Trace trace, Origin origin) {
    List<Answer> muted =
        trace.delivery().variants().stream()
            .map(each -> each.labels().satisfy(silence.matchers()))
            .toList();
    if (!muted.contains(Answer.YES)) {
      return Optional.empty();
    }
    boolean isWhole = Answer.all(muted.stream()) == Answer.YES;
    boolean isDefect = isWhole && silence.isStanding();
    String message =
        "a silence mutes %s until %s"
            .formatted(
                isWhole ? "the alert" : "some series of the alert",
                silence.end().truncatedTo(ChronoUnit.SECONDS));
    AuditFinding finding =
        info.at(
                trace.alert().origin(),
                isDefect ? Level.ERROR : Level.NOTE,
                message,
                "if it is no longer needed, run amtool silence expire " + silence.id())
            .because(
                origin.says(
                    "the silence matches on "
                        + silence.matchers().stream()
                            .map(LabelMatcher::name)
                            .collect(Collectors.joining(", "))));
    return Optional.of(
        isDefect ? finding.breaking(trace.part()) : finding.affecting(List.of(trace.alert())));
  }
}
