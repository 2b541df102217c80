package dev.skew.training.course;

import dev.skew.kernel.SimTime;
import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.drill.Callout;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.syntax.Parser;
import dev.skew.rehearse.shell.syntax.SyntaxException;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A script for the on-call shell that responds to a drill. It starts at the first page, and its
 * only inputs are the variables {@code ALERT}, {@code NODES} and {@code NODE}.
 *
 * @param pace the time to type one command
 */
public record Responder(String script, Duration pace) {

  /** The pace of a person who reads the output and types the next command. */
  public static final Duration HUMAN_PACE = Duration.ofSeconds(15);

  /** Does nothing when it is paged. */
  public static final Responder IDLE = new Responder("true", Duration.ZERO);

  /** The participant's name in claims and debriefs. */
  static final String NAME = "responder";

  /**
   * The result of playing a drill.
   *
   * @param drill its path and answers have one entry for each command that the script ran
   * @param pages all pages sent
   */
  public record Response(PlayedDrill drill, List<Callout> pages) {

    public Response {
      pages = List.copyOf(pages);
    }
  }

  /**
   * Checks the syntax of a script, which will run at a human pace.
   *
   * @param file its name, for messages
   * @throws IllegalArgumentException if the script has a syntax error
   */
  public static Responder read(String file, String script) {
    try {
      Parser.parse(script);
    } catch (SyntaxException e) {
      throw new IllegalArgumentException(file + ": " + e.reason(), e);
    }
    return new Responder(script, HUMAN_PACE);
  }

  /**
   * The commands of the reference responder for the same scenario and seed. Empty unless the
   * scenario has the name and timeline of a drill of the course.
   */
  public static List<ShellLine> reference(RunRequest request) {
    Scenario scenario = request.scenario();
    if (scenario.drill().flatMap(part -> part.level()).isEmpty()) {
      return List.of();
    }
    return Course.of(scenario.model())
        .find(scenario.name())
        .filter(drill -> drill.scenario().model() == scenario.model())
        .filter(drill -> drill.scenario().timeline().equals(scenario.timeline()))
        .map(drill -> drill.reference(request.seed()))
        .orElse(List.of());
  }

  /** The responder of a stored script, where an empty text means that there is none. */
  public static Optional<Responder> ifPresent(String script) {
    return script.isEmpty() ? Optional.empty() : Optional.of(new Responder(script, HUMAN_PACE));
  }

  /** Plays a drill with the built-in rules and routing. */
  public Response play(RunRequest base) {
    return play(base, AlertingConfig.of(base.scenario().builtInRules()), RunListener.NONE);
  }

  /** Plays a drill with the built-in runbooks. */
  public Response play(RunRequest base, AlertingConfig alerting, RunListener listener) {
    return play(base, alerting, RunbookPack.standard(), listener);
  }

  /** Plays a drill to its end, which also stops a script that is still running. */
  public Response play(
      RunRequest base, AlertingConfig alerting, List<Runbook> runbooks, RunListener listener) {
    Routing routing = alerting.routingFor(base.scenario());
    try (DrillSession session = new DrillSession(base, alerting, runbooks, listener)) {
      Transcript transcript = new Transcript(session, pace);
      awaitPage(session, base.scenario(), alerting)
          .ifPresent(line -> transcript.start(line, script));
      PlayedDrill played = session.finish();
      return new Response(transcript.applyTo(played), pages(routing, session));
    }
  }

  /**
   * Advances a drill to the moment at which a responder starts.
   *
   * @return a command that sets the responder's variables; empty if the drill has ended first
   */
  public static Optional<String> awaitPage(
      DrillSession session, Scenario scenario, AlertingConfig alerting) {
    Routing routing = alerting.routingFor(scenario);
    while (!session.isFinished()) {
      Optional<Callout> callout = callout(scenario, routing, session);
      if (callout.isPresent()) {
        return Optional.of(variables(callout.get(), scenario));
      }
      session.advanceTo(session.nowNanos() + SimTime.SECOND);
    }
    return Optional.empty();
  }

  private static Optional<Callout> callout(
      Scenario scenario, Routing routing, DrillSession session) {
    return Drills.scoresJudgment(scenario)
        ? session.callout()
        : pages(routing, session).stream().findFirst();
  }

  private static List<Callout> pages(Routing routing, DrillSession session) {
    return Callout.pages(session.bastion().alerts(session.nowNanos()), routing, Long.MIN_VALUE);
  }

  /** An {@code export} command with the alert name and nodes of a page. */
  private static String variables(Callout callout, Scenario scenario) {
    List<String> nodes =
        scenario.topology().nodes().stream()
            .map(node -> node.id().name())
            .filter(node -> callout.alerts().stream().anyMatch(alert -> refersToNode(alert, node)))
            .toList();
    return "export ALERT=%s NODES=%s NODE=%s"
        .formatted(
            Transcript.quoted(callout.alertName()),
            Transcript.quoted(String.join(" ", nodes)),
            Transcript.quoted(nodes.stream().limit(1).collect(Collectors.joining())));
  }

  private static boolean refersToNode(Page.Alert alert, String node) {
    return List.of("instance", "pod", "node").stream()
        .anyMatch(label -> alert.labels().get(label).replaceFirst(":\\d+$", "").equals(node));
  }
}
