package dev.skew.system.postgres.incident;

import static dev.skew.system.postgres.incident.PostgresAnalysis.DCS_SEEN;
import static dev.skew.system.postgres.incident.PostgresAnalysis.FAILSAFE;
import static dev.skew.system.postgres.incident.PostgresAnalysis.MAINTENANCE;
import static dev.skew.system.postgres.incident.PostgresAnalysis.PATRONI;
import static dev.skew.system.postgres.incident.PostgresAnalysis.RUNNING;
import static dev.skew.system.postgres.incident.PostgresAnalysis.isPrimary;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.DetectedFault;
import dev.skew.rehearse.incident.metrics.DetectorResults;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.incident.metrics.MetricNames;
import dev.skew.rehearse.incident.metrics.RecordedCluster;
import dev.skew.rehearse.incident.metrics.RecordedServer;
import dev.skew.rehearse.incident.metrics.RecordedTarget;
import dev.skew.rehearse.meter.Units;
import dev.skew.system.postgres.fault.PostgresAction;
import dev.skew.system.postgres.fault.ProcessFaults;
import dev.skew.system.postgres.server.PostgresSettings;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds changes of the primary and their causes, and tells Patroni's own restarts from crashes. */
final class Leadership {
  private static final Kind FAILOVER = handover("failover", chaos(PostgresAction.Failover.class));
  private static final Kind SWITCHOVER =
      handover("switchover", chaos(PostgresAction.Switchover.class));
  private static final Kind PROMOTION =
      Kind.action("promotion", chaos(PostgresAction.Promote.class), "promote");
  private static final Kind PAUSED = maintenance("maintenance mode", /* isPaused= */ true);
  private static final Kind RESUMED = maintenance("end of maintenance mode", /* isPaused= */ false);
  private static final Kind FROZEN =
      Kind.fault("frozen Patroni", chaos(ProcessFaults.FreezePatroni.class), "freeze-patroni");
  private static final Kind KILLED =
      Kind.fault(
          "postmaster crash",
          chaos(ProcessFaults.KillPostmaster.class),
          "postmaster restart memory");
  private static final Kind LOST_DCS =
      Kind.fault(
          "lost DCS access",
          chaos(NetworkFault.Partition.class)
              .on(Kind.NODES)
              .with("peers", "role:" + PostgresSettings.dcsRole())
              .toString(),
          "partition");

  /** The faults after which a server keeps running without its standbys. */
  static final List<Kind> ISOLATING = List.of(FROZEN, LOST_DCS);

  /** The default of both loop_wait and retry_timeout. */
  private static final long CYCLE_MILLIS = 10_000;

  /** Patroni demotes and rewinds a former primary within this time after it can act again. */
  private static final long REJOIN_MILLIS = 60_000;

  /** A scrape that takes longer has timed out. */
  private static final double TIMEOUT_SECONDS = 0.5;

  /** A standby that became the primary in place of another server. */
  private record Takeover(RecordedServer former, RecordedServer next, Episode when) {}

  private final RecordedCluster cluster;
  private final DetectorResults evidence;
  private final List<Takeover> takeovers = new ArrayList<>();

  /** The periods in which the DCS was lost, also if a fault of its servers explains that. */
  private final List<DetectedFault> losses = new ArrayList<>();

  Leadership(RecordedCluster cluster, DetectorResults evidence) {
    this.cluster = cluster;
    this.evidence = evidence;
  }

  void detect() {
    findTakeovers();
    cluster.servers().forEach(this::detectFreezes);
    detectStaleViews();
    cluster.servers().forEach(this::detectDemotions);
    losses.stream().filter(each -> !isCausedByDcs(each)).forEach(evidence::add);
    cluster.servers().forEach(this::revisePauses);
    cluster.servers().forEach(this::reviseCrashes);
    takeovers.forEach(this::report);
    detectMaintenance();
  }

  private void findTakeovers() {
    for (RecordedServer next : cluster.servers()) {
      for (Episode reign : isPrimary(next).episodes(primary -> primary == 1)) {
        RecordedServer former =
            Collections.max(
                cluster.servers(),
                Comparator.comparingLong(each -> promotedBefore(each, reign.first())));
        if (reign.before() < reign.first() && !former.equals(next)) {
          takeovers.add(new Takeover(former, next, reign.endingIn(reign.first(), reign.first())));
        }
      }
    }
  }

  /** The start of a server's latest time as a primary before another time; 0 if it had none. */
  private long promotedBefore(RecordedServer server, long millis) {
    return isPrimary(server).episodes(primary -> primary == 1).stream()
        .mapToLong(Episode::first)
        .filter(time -> time < millis)
        .max()
        .orElse(0);
  }

  private void detectFreezes(RecordedServer server) {
    Curve scrapes =
        server.companion(PATRONI).scrapes().without(time -> evidence.isDown(server, time, 0));
    for (Episode silent : scrapes.lasting(up -> up == 0)) {
      boolean isReplaced =
          takeovers.stream()
              .anyMatch(each -> each.former.equals(server) && silent.overlaps(each.when, 0));
      if (server.availability().during(silent).median() == 1) {
        String text = "Its Patroni missed %d scrapes while PostgreSQL was running.";
        evidence.add(
            DetectedFault.of(FROZEN, server, silent, text.formatted(silent.samples()))
                .withAlternativeIf(!isReplaced, Kind.SCRAPE_FAILURE));
      }
    }
  }

  /** Members that stop reading the DCS at the same time have one cause. */
  private void detectStaleViews() {
    for (RecordedServer server : cluster.servers()) {
      RecordedTarget patroni = server.companion(PATRONI);
      long interval = patroni.intervalMillis();
      for (Episode stale :
          patroni.max(DCS_SEEN).changes(interval).episodes(change -> change == 0)) {
        if (stale.last() - stale.first() + interval > 2 * CYCLE_MILLIS) {
          long seen = stale.first() - interval;
          Episode when =
              stale.startingIn(seen - CYCLE_MILLIS, Math.min(seen + CYCLE_MILLIS, stale.first()));
          addStaleView(server, when);
        }
      }
    }
  }

  private void addStaleView(RecordedServer server, Episode when) {
    Optional<DetectedFault> same =
        losses.stream().filter(each -> each.when().coincides(when, CYCLE_MILLIS)).findFirst();
    same.ifPresent(losses::remove);
    List<String> nodes = new ArrayList<>(same.map(DetectedFault::nodes).orElse(List.of()));
    nodes.add(server.name());
    String text = "Patroni was running, but did not read from its DCS.";
    boolean isPartial = nodes.size() < cluster.servers().size();
    losses.add(
        DetectedFault.of(LOST_DCS, nodes, when, text).withAlternativeIf(isPartial, Kind.PARTITION));
  }

  /** Without a quorum, etcd still answers Patroni's reads, so only the primary's reaction shows. */
  private void detectDemotions(RecordedServer server) {
    RecordedTarget patroni = server.companion(PATRONI);
    Curve own = isPrimary(server);
    for (Episode vacant : primaries(own).episodes(count -> count == 0)) {
      if (own.at(vacant.before(), 0) == 1
          && vacant.last() - vacant.first() >= 2 * CYCLE_MILLIS
          && patroniAnswered(server, vacant)) {
        addLoss(vacant, "Patroni demoted " + server.name() + " and promoted no other member.");
      }
    }
    for (Episode failsafe : patroni.max(FAILSAFE).episodes(active -> active == 1)) {
      addLoss(failsafe, "Patroni was in failsafe mode.");
    }
  }

  /** The primary reacts once it has retried in its next cycle. */
  private void addLoss(Episode reaction, String text) {
    Episode when =
        reaction.startingIn(reaction.before() - 2 * CYCLE_MILLIS, reaction.first() - CYCLE_MILLIS);
    if (losses.stream().noneMatch(each -> each.when().overlaps(when, 0))) {
      losses.add(DetectedFault.of(LOST_DCS, names(), when, text));
    }
  }

  private List<String> names() {
    return cluster.servers().stream().map(RecordedServer::name).toList();
  }

  private boolean isCausedByDcs(DetectedFault loss) {
    String prefix = PostgresSettings.dcsRole() + "-";
    return evidence.all().stream()
        .filter(each -> each.nodes().stream().anyMatch(node -> node.startsWith(prefix)))
        .anyMatch(each -> each.when().overlaps(loss.when(), 0));
  }

  /** The number of servers that have recently reported being a primary, at the times of a curve. */
  private Curve primaries(Curve times) {
    long maxAge = cluster.intervalMillis() * 5 / 4;
    List<Curve> all = cluster.servers().stream().map(PostgresAnalysis::isPrimary).toList();
    return times.compute(
        time -> (double) all.stream().filter(each -> each.at(time, maxAge) == 1).count());
  }

  private static boolean patroniAnswered(RecordedServer server, Episode when) {
    RecordedTarget patroni = server.companion(PATRONI);
    long interval = patroni.intervalMillis();
    return patroni.has(RUNNING)
        && patroni.scrapes().between(when.first() - interval, when.last() + interval).quantile(0)
            == 1;
  }

  private void reviseCrashes(RecordedServer server) {
    for (DetectedFault crash : evidence.on(List.of(server), Kind.CRASH)) {
      Episode when = crash.when();
      if (patroniAnswered(server, when)) {
        evidence.remove(crash);
        if (isManaged(when)) {
          evidence.note(
              "%s restarted at about %s; this is treated as the work of its Patroni."
                  .formatted(server.name(), Units.time(when.first())));
        } else {
          String text = "PostgreSQL stopped or restarted while its Patroni was running.";
          evidence.add(DetectedFault.of(KILLED, server, when, text));
        }
      }
    }
  }

  /** A primary that resumes is demoted at once, so its pause ends with a restart. */
  private void revisePauses(RecordedServer server) {
    Curve scrapeSeconds = server.companion(PATRONI).max(MetricNames.SCRAPE_DURATION);
    for (DetectedFault crash : evidence.on(List.of(server), Kind.CRASH)) {
      Episode when = crash.when();
      boolean hasTimedOut = scrapeSeconds.during(when).median() > TIMEOUT_SECONDS;
      if (!when.isOpen() && !crash.flags().contains("power") && hasTimedOut) {
        evidence.remove(crash);
        String text = "The scrapes of its Patroni timed out, which then restarted it.";
        evidence.add(DetectedFault.of(Kind.PAUSE, server, when, text));
      }
    }
  }

  /**
   * Patroni restarts a server to demote or rewind it: without its DCS, after a takeover, and when a
   * member returns.
   */
  private boolean isManaged(Episode restart) {
    Stream<Episode> returns =
        evidence.on(cluster.servers(), FROZEN, Kind.PAUSE, Kind.CRASH).stream()
            .map(DetectedFault::when)
            .filter(each -> !each.isOpen() && !each.equals(restart))
            .map(each -> each.startingIn(each.last() - CYCLE_MILLIS, each.last()));
    Stream<Episode> handovers =
        takeovers.stream()
            .map(Takeover::when)
            .map(each -> each.startingIn(each.before() - CYCLE_MILLIS, each.first()));
    return Stream.of(returns, losses.stream().map(DetectedFault::when), handovers)
        .flatMap(Function.identity())
        .filter(each -> each.before() <= restart.first())
        .anyMatch(each -> restart.before() <= each.after() + REJOIN_MILLIS);
  }

  private void report(Takeover takeover) {
    Kind[] failures = {Kind.CRASH, Kind.PAUSE, Kind.PARTITION, Kind.DISK_STALL, KILLED, FROZEN};
    boolean isForced =
        Stream.concat(losses.stream(), evidence.on(List.of(takeover.former), failures).stream())
            .anyMatch(each -> each.when().covers(takeover.when.first(), REJOIN_MILLIS));
    Kind byPatroni = isForced ? FAILOVER : SWITCHOVER;
    Kind kind = PostgresAnalysis.hasPatroni(cluster) ? byPatroni : PROMOTION;
    String text =
        "It became the primary in place of "
            + takeover.former.name()
            + (isForced ? ", which had failed." : ".");
    Episode when = Episode.startingBetween(takeover.when.before(), takeover.when.first());
    evidence.add(DetectedFault.of(kind, takeover.next, when, text));
  }

  /** The mode applies to the whole cluster, so the member with the most samples shows it. */
  private void detectMaintenance() {
    Curve paused = longest(each -> each.companion(PATRONI).max(MAINTENANCE));
    for (Episode each : paused.episodes(value -> value == 1)) {
      Episode start = Episode.startingBetween(each.before() - CYCLE_MILLIS, each.first());
      evidence.add(DetectedFault.of(PAUSED, names(), start, "Patroni was paused."));
      if (!each.isOpen()) {
        Episode end = Episode.startingBetween(each.last(), each.after());
        evidence.add(DetectedFault.of(RESUMED, names(), end, "Patroni was resumed."));
      }
    }
  }

  /** Reports the periods without a primary, and those with several. */
  void notePrimaries() {
    Curve scrapes = longest(each -> each.target().scrapes());
    Curve primaries =
        primaries(scrapes.without(time -> time < cluster.firstMillis() + cluster.intervalMillis()));
    if (primaries.max() > 0) {
      for (Episode each : primaries.lasting(count -> count == 0)) {
        evidence.note("No PostgreSQL server reported being the primary " + each.fromTo() + ".");
      }
      for (Episode each : primaries.lasting(count -> count > 1)) {
        evidence.note("Several PostgreSQL servers were primaries " + each.fromTo() + ".");
      }
    }
  }

  private Curve longest(Function<RecordedServer, Curve> curve) {
    return cluster.servers().stream()
        .map(curve)
        .max(Comparator.comparing(Curve::size))
        .orElseThrow();
  }

  private static Kind handover(String label, ChaosLine command) {
    return new Kind(label, command.with("candidate", Kind.NODES).toString(), "promote", true);
  }

  private static Kind maintenance(String label, boolean isPaused) {
    ChaosLine command = chaos(PostgresAction.EditConfig.class).with("set", "pause=" + isPaused);
    return new Kind(label, command.toString(), "maintenance", /* isAction= */ true);
  }
}
