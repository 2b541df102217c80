package dev.skew.rehearse.tune;

import dev.skew.observe.alert.Downtime;
import dev.skew.rehearse.monitor.FailedScrapes;
import dev.skew.rehearse.monitor.MonitoringStop;
import dev.skew.rehearse.scenario.MonitoringServers;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the failure of a zone does to the monitoring.
 *
 * @param stopped the server that is down or out of reach, with all its replicas
 * @param unreachable the targets that Prometheus cannot scrape
 */
record ZoneMonitoring(
    Optional<Downtime.Server> stopped, Optional<FailedScrapes> unreachable, MonitoringDoubt doubt) {

  /** An exporter is lost with the zone of its server. */
  static ZoneMonitoring ofLoss(MonitoringServers servers, String zone) {
    if (areAllIn(zone, servers.prometheus())) {
      return without(Downtime.Server.PROMETHEUS);
    }
    if (areAllIn(zone, servers.alertmanager())) {
      return without(Downtime.Server.ALERTMANAGER);
    }
    boolean isKnown = !servers.prometheus().isEmpty() && !servers.alertmanager().isEmpty();
    return seenFrom(
        /* isInside= */ false, zone, isKnown ? MonitoringDoubt.NONE : MonitoringDoubt.SURVIVAL);
  }

  /** A run has one Prometheus, so it takes the view of one replica that can send its alerts. */
  static ZoneMonitoring ofPartition(MonitoringServers servers, String zone) {
    if (servers.prometheus().isEmpty()) {
      return new ZoneMonitoring(Optional.empty(), Optional.empty(), MonitoringDoubt.SIDE);
    }
    Set<Side> alertmanagers = Side.allOf(servers.alertmanager(), zone);
    List<Side> senders =
        Side.allOf(servers.prometheus(), zone).stream()
            .filter(
                side -> alertmanagers.isEmpty() || alertmanagers.stream().anyMatch(side::reaches))
            .toList();
    if (senders.isEmpty()) {
      return without(Downtime.Server.ALERTMANAGER);
    }
    Side viewer = senders.get(0);
    MonitoringDoubt doubt =
        doubtAbout(senders.size() > 1, alertmanagers.isEmpty() && viewer != Side.NEITHER);
    return viewer == Side.NEITHER
        ? new ZoneMonitoring(Optional.empty(), Optional.empty(), doubt)
        : seenFrom(viewer == Side.ZONE, zone, doubt);
  }

  private static MonitoringDoubt doubtAbout(boolean hasOtherView, boolean mayBeCutOff) {
    if (hasOtherView) {
      return mayBeCutOff ? MonitoringDoubt.SIDE : MonitoringDoubt.OTHER_REPLICA;
    }
    return mayBeCutOff ? MonitoringDoubt.SURVIVAL : MonitoringDoubt.NONE;
  }

  private static boolean areAllIn(String zone, List<String> replicas) {
    return !replicas.isEmpty() && replicas.stream().allMatch(zone::equals);
  }

  private static ZoneMonitoring without(Downtime.Server server) {
    return new ZoneMonitoring(Optional.of(server), Optional.empty(), MonitoringDoubt.NONE);
  }

  private static ZoneMonitoring seenFrom(boolean isInside, String zone, MonitoringDoubt doubt) {
    return new ZoneMonitoring(
        Optional.empty(), Optional.of(new FailedScrapes("", "", zone, isInside)), doubt);
  }

  /** The variables that add it to the command and the description of a fault. */
  Map<String, String> variables() {
    Optional<Fault> step = stopped.<Fault>map(MonitoringStop::new).or(() -> unreachable);
    Map<String, String> values = new TreeMap<>();
    values.put("andMonitoring", step.map(each -> " && " + ChaosLine.chaos(each)).orElse(""));
    values.put("withMonitoring", stopped.map(ZoneMonitoring::describe).orElse(""));
    values.put(DistributedTargets.DOUBT, doubt.name());
    stopped.ifPresent(server -> values.put(DistributedTargets.STOPS_MONITORING, server.label()));
    return values;
  }

  private static String describe(Downtime.Server server) {
    return switch (server) {
      case PROMETHEUS -> ", and Prometheus with it";
      case ALERTMANAGER -> ", and no alert reaches Alertmanager";
    };
  }

  /** The place of a replica in a partition, from the widest view to the narrowest. */
  private enum Side {
    NEITHER,
    OTHER_ZONES,
    ZONE;

    static Set<Side> allOf(List<String> replicas, String zone) {
      Set<Side> sides = EnumSet.noneOf(Side.class);
      for (String place : replicas) {
        Side elsewhere = place.equals(MonitoringServers.OUTSIDE) ? NEITHER : OTHER_ZONES;
        sides.add(place.equals(zone) ? ZONE : elsewhere);
      }
      return sides;
    }

    boolean reaches(Side other) {
      return this == other || this == NEITHER || other == NEITHER;
    }
  }
}
