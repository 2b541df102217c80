package dev.skew.training.check;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.drill.Callout;
import dev.skew.rehearse.drill.Components;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.DrillOutcome.Paging;
import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.training.DrillJob;
import dev.skew.training.DrillRequest;
import dev.skew.training.Play;
import dev.skew.training.Player;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.CourseDrill;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.nemesis.PlannedEntry;
import dev.skew.world.fault.spi.FaultClass;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether one cause of a drill works: it pages, it lasts without a response, and the reference
 * responder wins gold.
 *
 * @param cause empty if the drill has only one
 * @param results what works
 * @param failures what does not, each with its remedy
 * @param notes observations that are not failures
 */
public record CauseCheck(
    String cause, long seed, List<String> results, List<String> failures, List<String> notes) {

  private static final int MAX_LISTED = 3;

  /** The lowest seed for each cause. */
  public static List<Assignment> assignments(CourseDrill drill) {
    int causes = Math.max(1, PlannedEntry.causes(drill.scenario().timeline()).size());
    Map<Optional<String>, Assignment> byCause = new LinkedHashMap<>();
    for (long seed = 1; byCause.size() < causes; seed++) {
      byCause.putIfAbsent(drill.scenario().cause(seed), new Assignment(drill, seed));
    }
    return List.copyOf(byCause.values());
  }

  /** Plays the incident without a response, and then with the reference responder. */
  public static CauseCheck of(Assignment assignment) {
    CourseDrill drill = assignment.drill();
    CauseCheck check =
        new CauseCheck(
            assignment.cause().orElse(""),
            assignment.seed(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    try (DrillSession session =
        new DrillSession(
            RunRequest.of(drill.scenario(), check.seed), drill.alerting(), RunListener.NONE)) {
      PlayedDrill idle = session.finish();
      Score score = idle.score();
      if (score.faults().isEmpty()) {
        check.failures.add("no fault occurred; " + whyNoFault(idle.report().refusals()));
        return check;
      }
      DrillOutcome outcome = score.outcome().orElseThrow();
      AlertHistory alerts = session.bastion().alerts(session.nowNanos());
      check.paging(drill, outcome.paging().orElseThrow(), alerts, score.faults().get(0).fault());
      check.idle(drill, outcome);
      score.faults().forEach(each -> check.diagnoses(drill.scenario(), each.fault()));
      if (!drill.responder().isEmpty()) {
        check.reference(assignment, idle);
      }
    }
    return check;
  }

  private static String whyNoFault(List<RefusedCommand> refusals) {
    return refusals.isEmpty()
        ? "schedule one before the end of the duration"
        : "the run refused " + refusals.get(0).describe();
  }

  private void paging(CourseDrill drill, Paging paging, AlertHistory alerts, HiddenFault fault) {
    Routing routing = drill.alerting().routingFor(drill.scenario());
    List<String> expected = drill.scenario().drill().orElseThrow().pages();
    if (paging.alert().isEmpty()) {
      failures.add("no alert paged: " + whyNot(alerts, routing, fault));
    } else if (!expected.isEmpty() && !expected.contains(paging.alert())) {
      failures.add(paging.alert() + " paged first, but drill.pages does not list it");
    } else {
      Duration delay = Duration.ofSeconds(Math.round(paging.seconds()));
      results.add(paging.alert() + " pages after " + Quantities.duration(delay));
    }
    if (alerts.episodes().stream()
        .filter(each -> each.alertName().equals(paging.alert()) && each.firedAtMillis().isPresent())
        .anyMatch(each -> alerts.nanosAt(each.activeAtMillis()) < fault.startNanos())) {
      failures.add(paging.alert() + " was active before the fault, so it may page without it");
    }
    Callout.pages(alerts, routing, Long.MIN_VALUE).stream()
        .filter(page -> page.atNanos() < fault.startNanos())
        .findFirst()
        .ifPresent(page -> notes.add(page.alertName() + " pages before the fault"));
  }

  private static String whyNot(AlertHistory alerts, Routing routing, HiddenFault fault) {
    Map<String, String> reasons = new LinkedHashMap<>();
    for (AlertEpisode episode : alerts.episodes()) {
      long firedNanos =
          episode.firedAtMillis().stream().map(alerts::nanosAt).findFirst().orElse(Long.MIN_VALUE);
      // An alert that was already pending, such as a warning of the noise, has another cause.
      if (firedNanos >= fault.startNanos()
          && alerts.nanosAt(episode.activeAtMillis()) >= fault.startNanos()) {
        Duration delay = Duration.ofSeconds((firedNanos - fault.startNanos()) / SimTime.SECOND);
        reasons.putIfAbsent(
            episode.alertName(),
            "%s fired after %s, but %s"
                .formatted(
                    episode.alertName(),
                    Quantities.duration(delay),
                    PagingPolicy.whyNotPaging(routing, episode.labels())
                        .orElse(
                            "was not delivered within %d minutes of the fault"
                                .formatted(Callout.SUPPORT_DELAY.toMinutes()))));
      }
    }
    return reasons.isEmpty()
        ? "none fired because of the fault; add a rule for the symptom, or make the fault stronger"
        : reasons.values().stream().limit(MAX_LISTED).collect(Collectors.joining("; "));
  }

  /** No response always misses the diagnosis, so only the resolution tells anything. */
  private void idle(CourseDrill drill, DrillOutcome outcome) {
    boolean heals = outcome.isResolved() || outcome.exercise() == DrillOutcome.Exercise.DETECTION;
    if (!heals) {
      results.add("doing nothing fails");
    } else if (drill.scenario().drill().orElseThrow().detection()) {
      results.add("it heals alone");
    } else {
      failures.add(
          "the incident ends without a repair; make the fault last, or set drill.detection: true");
    }
  }

  /**
   * Trainees choose from the classes of a component, so an author's diagnosis must be among them.
   */
  private void diagnoses(Scenario scenario, HiddenFault fault) {
    if (scenario.drill().orElseThrow().diagnoses().isEmpty()) {
      return;
    }
    String accepted =
        fault.causes().stream()
            .map(FaultClass::label)
            .distinct()
            .collect(Collectors.joining(" or "));
    if (fault.causes().contains(fault.repairedAs())
        || Components.offerDiagnosisOf(fault, scenario)) {
      results.add("the diagnosis is " + accepted);
    } else {
      failures.add(
          "claim --for does not list %s for the faulty component; in drill.diagnoses, also accept a class that it lists, such as %s"
              .formatted(accepted, fault.repairedAs().label()));
    }
  }

  private void reference(Assignment assignment, PlayedDrill idle) {
    DrillRequest request = DrillRequest.of(assignment);
    PlayedDrill played =
        new Player.OnCall(request.reference().orElseThrow()).play(request, RunListener.NONE);
    played.monitor().reuseUnattendedRunOf(idle.monitor());
    Play play = Play.scored(assignment, DrillJob.score(request, played));
    if (play.result() == Play.Result.GOLD) {
      results.add("the reference responder wins gold");
    } else {
      List<TypedCommand> typed =
          played.answers().stream()
              .map(each -> new TypedCommand(each.typed().line(), each.answer()))
              .toList();
      failures.add(
          "the reference responder does not win gold: "
              + String.join("; ", play.reasons())
              + TypedCommand.failuresIn(typed));
    }
  }

  public void writeTo(JsonObject json) {
    json.put("cause", cause.isEmpty() ? null : cause)
        .put("seed", seed)
        .put("results", results)
        .put("failures", failures)
        .put("notes", notes);
  }
}
