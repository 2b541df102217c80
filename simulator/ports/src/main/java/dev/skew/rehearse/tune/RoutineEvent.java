package dev.skew.rehearse.tune;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Events of normal operation, on which no alert should fire. */
public enum RoutineEvent implements Keyword {
  ROLLING_RESTART(1),
  DEPLOY(5),
  LEADER_TRANSFER(2),
  PAUSE(7),
  MISSED_SCRAPE(7),
  TRAFFIC_SWING(14),
  SCALE_UP(7);

  private final double defaultPerWeek;

  RoutineEvent(double defaultPerWeek) {
    this.defaultPerWeek = defaultPerWeek;
  }

  /** The weekly rate: the override, or else the scenario's, or else the default. */
  public double perWeek(Scenario scenario, Map<String, Double> overrides) {
    return perWeek(label(), defaultPerWeek, scenario, overrides);
  }

  /**
   * The weekly rate of any event, including those of the catalogs: the override, or else the
   * scenario's, or else the usual one.
   */
  public static double perWeek(
      String event, double usual, Scenario scenario, Map<String, Double> overrides) {
    return overrides.getOrDefault(event, scenario.baseline().getOrDefault(event, usual));
  }

  /** The names of these events, and of those in the catalogs. */
  public static List<String> names() {
    return Stream.concat(
            Stream.of(values()).map(RoutineEvent::label),
            CatalogEvent.all().stream().map(CatalogEvent::name))
        .distinct()
        .toList();
  }

  /**
   * One occurrence, which starts at time zero.
   *
   * @param missedScrapes the nodes whose targets each miss one scrape
   */
  public record Occurrence(
      List<TimelineEntry> entries, List<String> missedScrapes, Duration duration) {
    public boolean isApplicable() {
      return !entries.isEmpty() || !missedScrapes.isEmpty();
    }
  }

  /**
   * Draws an occurrence.
   *
   * @param number counted from 0; the first two are large, so that few runs give safe bounds
   */
  public Occurrence draw(Scenario scenario, long seed, int number) {
    return new RoutineScript(scenario, this, seed, number).result();
  }
}
