package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What responders could see in a drill besides its faults: symptoms, other teams' deploys and the
 * primaries of databases. It stays empty before model 5, which scores none of these.
 */
final class Evidence {
  private static final int SAMPLE_SECONDS = 5;

  private final Cluster cluster;
  private final DrillIncidents incidents;
  private final ServiceSymptoms services;
  private final boolean isScored;
  private final Map<Sighting, Span> sightings = new HashMap<>(); // never iterated
  private final Map<String, Long> deployedNanos = new HashMap<>(); // never iterated
  private final Map<String, NavigableMap<Long, String>> primariesByDatabase = new TreeMap<>();

  /** A symptom at a node or a workload. */
  private record Sighting(FaultClass symptom, String place) {}

  private record Span(long firstNanos, long lastNanos) {}

  Evidence(Cluster cluster, DrillIncidents incidents) {
    this.cluster = cluster;
    this.incidents = incidents;
    this.services = new ServiceSymptoms(cluster);
    this.isScored = ModelFeature.REPAIR_SCORING.isIn(cluster.scenario().model());
  }

  void onSecond(long atNanos, List<RecoveryProblem> problems) {
    if (!isScored) {
      return;
    }
    recordPrimaries(atNanos);
    if (incidents.all().isEmpty()) {
      return;
    }
    for (RecoveryProblem problem : problems) {
      problem.cause().ifPresent(cause -> record(cause, problem.nodes(), atNanos));
    }
    if (RecoveryTracker.second(atNanos) % SAMPLE_SECONDS == 0) {
      for (ServiceSymptoms.Symptom each : services.sample(atNanos)) {
        record(each.faultClass(), incidents.locations().resolve(each.service()), atNanos);
      }
    }
  }

  /** A harmless change of the timeline has started. */
  void onChange(long atNanos, Fault change) {
    if (isScored && FaultTypes.of(change).isByApplication()) {
      placesOf(change).forEach(place -> deployedNanos.put(place, atNanos));
    }
  }

  private void record(FaultClass symptom, List<String> places, long atNanos) {
    for (String place : places) {
      sightings.merge(
          new Sighting(symptom, place),
          new Span(atNanos, atNanos),
          (known, now) -> new Span(known.firstNanos(), atNanos));
    }
  }

  private void recordPrimaries(long atNanos) {
    for (Deployment each : cluster.deployments()) {
      String role = each.system().name();
      if (FaultLocations.isDatabase(role)) {
        each.leader().ifPresent(primary -> recordPrimary(role, primary.name(), atNanos));
      }
    }
  }

  private void recordPrimary(String database, String node, long atNanos) {
    NavigableMap<Long, String> primaries =
        primariesByDatabase.computeIfAbsent(database, key -> new TreeMap<>());
    if (primaries.isEmpty() || !primaries.lastEntry().getValue().equals(node)) {
      primaries.put(atNanos, node);
    }
  }

  /** The databases whose primary an incident affected when it began. */
  List<String> databasesHitBy(DrillIncident incident) {
    List<String> hit = new ArrayList<>();
    primariesByDatabase.forEach(
        (database, primaries) -> {
          Map.Entry<Long, String> primary = primaries.floorEntry(incident.startNanos());
          if (primary != null && incident.affects(primary.getValue())) {
            hit.add(database);
          }
        });
    return hit;
  }

  /** Whether all that a claim names had shown its class as a symptom. */
  boolean isSymptom(Claim claim) {
    FaultClass claimed = claim.faultClass();
    // A sample covers the seconds before it.
    long sampledNanos = claim.atNanos() + SAMPLE_SECONDS * SimTime.SECOND;
    return claimed != null
        && !claim.nodes().isEmpty()
        && claim.nodes().stream()
            .map(place -> sightings.get(new Sighting(claimed, place)))
            .allMatch(seen -> seen != null && seen.firstNanos() < sampledNanos);
  }

  /** Whether an action rolls back a service that has failed or been slow since its deploy. */
  boolean justifiesRollback(Fault action) {
    return FaultTypes.of(action).effect() == FaultType.Effect.ROLLBACK
        && placesOf(action).stream().anyMatch(this::hasSymptomsSinceDeploy);
  }

  private boolean hasSymptomsSinceDeploy(String place) {
    long sinceNanos = deployedNanos.getOrDefault(place, RecoveryTracker.NEVER);
    return AnswerKey.SERVICE_SYMPTOMS.stream()
        .map(symptom -> sightings.get(new Sighting(symptom, place)))
        .anyMatch(seen -> seen != null && seen.lastNanos() > sinceNanos);
  }

  private List<String> placesOf(Fault change) {
    FaultLocations locations = incidents.locations();
    return locations.resolve(locations.placeOf(change));
  }
}
