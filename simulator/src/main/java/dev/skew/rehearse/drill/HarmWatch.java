package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.measure.AnswerLog;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Problem;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.host.Ticket;
import dev.skew.world.host.TicketEvent;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Follows the responders' actions, and counts the damage that the incident did not require. */
final class HarmWatch {

  /** How long after an action failures and restarts are attributed to it. */
  private static final int EFFECT_SECONDS = 15;

  /** A diagnosis may need a few experiments. */
  private static final int FREE_CHANGES = 3;

  /** Enough for a runbook that freezes writes, typed by hand. */
  private static final double FREE_OUTAGE_SECONDS = 180;

  private final Cluster cluster;
  private final AnswerLog answers;
  private final Relevance relevance;
  private final Map<NodeId, Exposure> exposed = new TreeMap<>();
  private final Set<NodeId> changed = new HashSet<>(); // never iterated
  private final BitSet disrupted = new BitSet(); // by second
  private final List<String> restarts = new ArrayList<>();
  private final List<String> wrongEscalations = new ArrayList<>();
  private final Map<String, String> unneededChanges = new LinkedHashMap<>(); // by command
  private long firstActionNanos = Recovery.NEVER;
  private long lastActionNanos;

  /** A healthy server to which an action has applied, and the life of its process at that time. */
  private record Exposure(NodeHandle server, int life, int second) {}

  /**
   * Failures beyond the earlier rate.
   *
   * @param seconds the equivalent time of complete outage, for the worst affected role
   */
  private record Excess(long requests, double seconds) {}

  HarmWatch(Cluster cluster, Incidents incidents, Inspector inspector, AnswerLog answers) {
    this.cluster = cluster;
    this.answers = answers;
    this.relevance = new Relevance(cluster, incidents, inspector);
    cluster.trace().on(TicketEvent.class, (atNanos, event) -> onTicket(event));
  }

  private void onTicket(TicketEvent event) {
    Ticket ticket = event.ticket();
    if (event.stage() == TicketEvent.Stage.OPENED && !ticket.finding().isJustified()) {
      wrongEscalations.add(ticket.team().label() + " team about " + ticket.nodeNames());
    }
  }

  /** {@link Recovery#NEVER} if the responders have changed nothing. */
  long firstActionNanos() {
    return firstActionNanos;
  }

  long lastActionNanos() {
    return lastActionNanos;
  }

  boolean hasActed() {
    return firstActionNanos != Recovery.NEVER;
  }

  /** Whether a change at this instant is attributed to an action. */
  boolean followsAction(long atNanos) {
    return hasActed() && atNanos - lastActionNanos <= EFFECT_SECONDS * SimTime.SECOND;
  }

  /**
   * @param problems what was wrong before the action
   */
  void onAction(long atNanos, FaultEvent event, List<Problem> problems) {
    if (!(event instanceof FaultEvent.Injected action)) {
      return;
    }
    firstActionNanos = Math.min(firstActionNanos, atNanos);
    lastActionNanos = atNanos;
    int second = Recovery.second(atNanos);
    disrupted.set(second, second + EFFECT_SECONDS + 1);
    if (!relevance.isRelevant(action, problems)) {
      unneededChanges.putIfAbsent(action.entry(), action.line());
    }
    boolean isRollout =
        action.command().fault() instanceof DeployFault && relevance.hasBadRelease();
    for (NodeId node : action.nodes()) {
      NodeHandle server = cluster.handle(node);
      if (server == null || !server.isUp()) {
        continue;
      }
      if (!isRollout && !relevance.mayRestart(node, problems, changed.contains(node))) {
        exposed.put(node, new Exposure(server, server.life(), second));
      } else {
        // A restart from now on belongs to this action, not to one of an earlier second.
        exposed.computeIfPresent(
            node, (key, earlier) -> earlier.second() < second ? null : earlier);
      }
    }
    changed.addAll(action.nodes());
  }

  void onSecond(int second, List<Problem> problems) {
    exposed.entrySet().removeIf(each -> isSettled(each.getKey(), each.getValue(), second));
    if (disrupted.get(second - 1)
        && problems.stream().anyMatch(each -> each.kind() == Problem.Kind.MEASURE)) {
      disrupted.set(second);
    }
  }

  private boolean isSettled(NodeId node, Exposure exposure, int second) {
    if (exposure.server().life() > exposure.life()) {
      restarts.add(node.name());
      return true;
    }
    return second > exposure.second() + EFFECT_SECONDS;
  }

  /**
   * @param lostWrites those that a better repair would have kept
   */
  Harm harm(long lostWrites) {
    Excess excess = excess();
    int outages = (int) Math.ceil(Math.max(0, excess.seconds() / FREE_OUTAGE_SECONDS - 1));
    int changes = Math.max(0, unneededChanges.size() - FREE_CHANGES);
    List<String> evidence = new ArrayList<>();
    String servers = " (" + String.join(", ", restarts.stream().distinct().toList()) + ")";
    count(restarts.size(), "needless restart", servers, evidence);
    String tickets = " (" + String.join("; ", wrongEscalations) + ")";
    count(wrongEscalations.size(), "wrong escalation", tickets, evidence);
    count(unneededChanges.size(), "change", " unrelated to the fault", evidence);
    String outage =
        outages > 0 ? ", equal to %s of outage".formatted(Scorer.words(excess.seconds())) : "";
    count(excess.requests(), "more failed request", " after operator actions" + outage, evidence);
    count(lostWrites, "lost write", "", evidence);
    int total = restarts.size() + wrongEscalations.size() + changes + outages;
    return new Harm(
        new Mark(
            Medal.forHarm(total),
            total,
            evidence.isEmpty() ? "no harm done" : String.join("; ", evidence)),
        excess.requests(),
        lostWrites,
        restarts,
        wrongEscalations,
        List.copyOf(unneededChanges.values()));
  }

  private static void count(long count, String noun, String rest, List<String> evidence) {
    if (count > 0) {
      evidence.add(Sentences.count(count, noun) + rest);
    }
  }

  /** Compares each span of actions and emergency measures with the seconds before it. */
  private Excess excess() {
    double requests = 0;
    double seconds = 0;
    int from = disrupted.nextSetBit(0);
    while (from >= 0) {
      int to =
          Math.min(
              disrupted.nextClearBit(from), (int) (cluster.queue().nowNanos() / SimTime.SECOND));
      List<AnswerLog.Count> before = answers.counts(from - EFFECT_SECONDS, from);
      for (int start = from; start < to; start += EFFECT_SECONDS) {
        int end = Math.min(to, start + EFFECT_SECONDS);
        List<AnswerLog.Count> after = answers.counts(start, end);
        double worst = 0;
        for (int role = 0; role < after.size(); role++) {
          double share =
              Math.max(0, before.get(role).answeredShare() - after.get(role).answeredShare());
          requests += share * (double) after.get(role).total();
          worst = Math.max(worst, share);
        }
        seconds += worst * (end - start);
      }
      from = disrupted.nextSetBit(disrupted.nextClearBit(from));
    }
    return new Excess(Math.round(requests), seconds);
  }
}
